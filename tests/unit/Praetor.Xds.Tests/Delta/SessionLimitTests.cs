using System.Diagnostics.Metrics;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Simulation;
using Praetor.Xds.Delta;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

public sealed class SessionLimitTests : IDisposable
{
    private readonly SimWorld _world = new(seed: 1);
    private readonly Measurements _measured = new();
    private readonly SessionLimit _limit;
    private (int Proxies, int Servers) _cluster = (20, 1);
    private int _counts;
    private int _wakes;

    public SessionLimitTests()
    {
        var metrics = new XdsMetrics(_measured.Create(new MeterOptions("xds")), _ => 0, () => 0);
        _limit = new SessionLimit(Count, metrics, _world);
    }

    [Fact]
    public void Server_accepts_ten_percent_more_than_its_even_share_of_the_xDS_streams()
    {
        _cluster = (20, 2);
        var sessions = Open(11);

        Assert.Null(TryOpen("other"));
        sessions[0].Dispose();
        Assert.NotNull(TryOpen("other"));
    }

    [Fact]
    public void Full_server_drains_a_duplicate_stream_to_admit_a_new_proxy()
    {
        _cluster = (20, 2);
        var sessions = Open(10);
        var newer = TryOpen("p3");

        Assert.Null(TryOpen("p4"));
        Assert.NotNull(TryOpen("other"));
        Assert.Equal([sessions[3]], sessions.Append(newer).Where(it => it?.IsDrained != false));
    }

    [Theory]
    [InlineData(20, 1)]
    [InlineData(1024, 3)]
    [InlineData(5000, 10)]
    public void Streams_beyond_the_share_are_drained_slowly_when_a_server_joins(int proxies, int perSecond) =>
        Run(async () =>
        {
            _cluster = (proxies, 1);
            var sessions = Open(proxies);
            await PassAsync(TimeSpan.FromSeconds(30.5));
            Assert.Equal(0, _wakes);

            // The next count is at 33 s.
            _cluster = (proxies, 2);
            await PassAsync(TimeSpan.FromSeconds(4));
            Assert.Equal(2 * perSecond, _wakes);

            await PassAsync(TimeSpan.FromMinutes(10));
            var beyond = proxies - (int)Math.Ceiling(proxies * 0.55m);
            Assert.Equal(
                (beyond, beyond, beyond),
                (sessions.Count(it => it.IsDrained), _wakes, (int)_measured["xds.server.streamDrained"])
            );
        });

    [Fact]
    public void Proxy_count_is_not_polled_while_no_stream_is_open() =>
        Run(async () =>
        {
            Open(1)[0].Dispose();
            await PassAsync(TimeSpan.FromMinutes(1));
            var before = _counts;

            await PassAsync(TimeSpan.FromMinutes(10));

            Assert.Equal(before, _counts);
        });

    public void Dispose() => _measured.Dispose();

    private (int, int) Count()
    {
        _counts++;
        return _cluster;
    }

    private SessionLimit.Session? TryOpen(string proxy) => _limit.TryOpen(proxy, () => _wakes++);

    private List<SessionLimit.Session> Open(int count) =>
        [.. Enumerable.Range(0, count).Select(it => Assert.IsType<SessionLimit.Session>(TryOpen($"p{it}")))];

    private Task PassAsync(TimeSpan time) => Task.Delay(time, _world, CancellationToken.None);

    private void Run(Func<Task> test) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                var running = _limit.RunAsync(stopping.Token);
                await test();
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromHours(1)
        );
}
