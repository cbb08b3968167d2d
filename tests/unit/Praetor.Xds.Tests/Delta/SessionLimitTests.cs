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
    public void Server_takes_its_share_and_a_tenth_more()
    {
        _cluster = (20, 2);
        var sessions = Open(11);

        Assert.Null(TryOpen("other"));
        sessions[0].Dispose();
        Assert.NotNull(TryOpen("other"));
    }

    [Fact]
    public void Proxy_without_a_stream_takes_the_place_of_the_older_one_of_a_proxy_with_two()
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

    /// <summary>Bug: a token that deregistered its proxies had the oldest streams ended, which were those of others.</summary>
    [Fact]
    public void Owner_with_most_streams_is_drained() =>
        Run(async () =>
        {
            _cluster = (121, 1);
            var honest = Open(1)[0];
            Offer(120, owner: 1);

            _cluster = (1, 1);
            await PassAsync(TimeSpan.FromMinutes(10));

            Assert.Equal((false, 119), (honest.IsDrained, _wakes));
        });

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 120)]
    [InlineData(99, 22)]
    [InlineData(99, 500)]
    public void Owner_keeps_its_third_although_another_connects_all_its_proxies_here(int own, int others) =>
        Run(async () =>
        {
            _cluster = (own + others, 3);
            Offer(others, owner: 1);

            var honest = Open((own + 2) / 3);
            Offer(others, owner: 1);
            await PassAsync(TimeSpan.FromMinutes(10));

            Assert.DoesNotContain(honest, it => it.IsDrained);
        });

    [Fact]
    public void Proxy_reconnects_although_another_has_filled_the_server_with_its_streams()
    {
        Open(1);
        Assert.All(Enumerable.Range(0, 21), _ => Assert.NotNull(TryOpen("other", owner: 1)));

        Assert.NotNull(TryOpen("p0"));
    }

    /// <summary>Every proxy without a stream tries this server again each second.</summary>
    [Theory]
    [InlineData(2, 34)]
    [InlineData(7, 25)]
    [InlineData(60, 23)]
    public void Owners_stop_displacing_each_other(int owners, int openMax) =>
        Run(async () =>
        {
            _cluster = (60, 3);
            var sessions = new SessionLimit.Session?[60];
            for (var second = 0; second < 120; second++)
            {
                _wakes = second == 60 ? 0 : _wakes;
                sessions =
                [
                    .. sessions.Select(
                        (it, at) => it is { IsDrained: false } ? it : TryOpen($"p{at}", at * owners / 60)
                    ),
                ];
                await PassAsync(TimeSpan.FromSeconds(1));
            }

            Assert.Equal(0, _wakes);
            Assert.InRange(sessions.Count(it => it is not null), 22, openMax);
        });

    [Fact]
    public void Catalog_is_not_counted_without_a_stream() =>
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

    private SessionLimit.Session? TryOpen(string proxy, int owner = 0) => _limit.TryOpen(proxy, owner, () => _wakes++);

    private List<SessionLimit.Session> Open(int count) =>
        [.. Enumerable.Range(0, count).Select(it => Assert.IsType<SessionLimit.Session>(TryOpen($"p{it}")))];

    private void Offer(int count, int owner)
    {
        for (var number = 0; number < count; number++)
        {
            TryOpen($"{owner}/{number}", owner);
        }
    }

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
