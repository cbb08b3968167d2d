using System.Diagnostics.Metrics;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Telemetry;
using Praetor.Configuration;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Telemetry;

public sealed class MetricSenderTests
{
    private static readonly TelemetryConfig Config = TelemetryConfig.Default with
    {
        StatsdAddress = "statsd:8125",
        DogstatsdTags = ["env:test"],
    };

    private readonly SimWorld _world = new(seed: 1);
    private readonly List<string> _statsd = [];
    private readonly List<string> _dogstatsd = [];
    private IOException? _fault;

    [Fact]
    public void Each_server_gets_what_was_measured_in_its_own_format() =>
        Run(async meter =>
        {
            meter.CreateObservableGauge("runtime.threads", static () => 7L);
            var requests = meter.CreateCounter<long>("rpc.request");
            requests.Add(2);
            requests.Add(1, KeyValuePair.Create<string, object?>("datacenter", "dc 2"));
            meter.CreateHistogram<double>("raft.commitTime", "s").Record(0.0125);
            await PassAsync(seconds: 1);

            Assert.Equal(
                [
                    "consul.raft.commitTime:12.5|ms",
                    "consul.rpc.request:2|c",
                    "consul.rpc.request.dc_2:1|c",
                    "consul.machine.runtime.threads:7|g",
                ],
                Take(_statsd)
            );
            Assert.Equal(
                [
                    "consul.raft.commitTime:12.5|ms|#env:test",
                    "consul.rpc.request:2|c|#env:test",
                    "consul.rpc.request:1|c|#env:test,datacenter:dc 2",
                    "consul.runtime.threads:7|g|#env:test",
                ],
                Take(_dogstatsd)
            );

            await PassAsync(seconds: 1);
            Assert.Equal(["consul.machine.runtime.threads:7|g"], Take(_statsd));
        });

    [Fact]
    public void Many_samples_are_reduced_to_a_few_with_a_sample_rate() =>
        Run(async meter =>
        {
            var durations = meter.CreateHistogram<double>("api.http", "s");
            for (var number = 1; number <= 6400; number++)
            {
                durations.Record(number * 0.001);
            }

            await PassAsync(seconds: 1);

            var lines = Take(_statsd);
            Assert.Equal(32, lines.Count);
            Assert.All(lines, static line => Assert.EndsWith("|ms|@0.005", line, StringComparison.Ordinal));
            var median = double.Parse(lines[16].Split(':', '|')[1]);
            Assert.InRange(median, 3100, 3400);
        });

    [Fact]
    public void No_packet_is_larger_than_1400_bytes() =>
        Run(async meter =>
        {
            var requests = meter.CreateCounter<long>("rpc.request");
            for (var number = 0; number < 500; number++)
            {
                requests.Add(1, KeyValuePair.Create<string, object?>("service", $"service-{number}"));
            }

            await PassAsync(seconds: 1);
            Assert.All(_statsd, static packet => Assert.InRange(packet.Length, 1, 1400));
            Assert.Equal(500, Take(_statsd).Count);
        });

    [Fact]
    public void A_server_that_is_gone_does_not_hold_up_the_others() =>
        Run(async meter =>
        {
            _fault = new IOException("connection refused");
            meter.CreateCounter<long>("rpc.request").Add(1);
            await PassAsync(seconds: 1);
            Assert.Empty(_statsd);
            Assert.Single(Take(_dogstatsd));

            _fault = null;
            meter.CreateCounter<long>("rpc.query").Add(1);
            await PassAsync(seconds: 1);
            Assert.Equal(["consul.rpc.query:1|c"], Take(_statsd));
        });

    /// <summary>Bug: a hundred requests for services with huge names kept 200 MB.</summary>
    [Fact]
    public void A_measurement_with_huge_labels_is_dropped() =>
        Run(async meter =>
        {
            var requests = meter.CreateCounter<long>("rpc.request");
            requests.Add(1, KeyValuePair.Create<string, object?>("service", new string('a', 2000)));
            requests.Add(1, KeyValuePair.Create<string, object?>("service", "web"));
            await PassAsync(seconds: 1);

            Assert.Equal(["consul.rpc.request.web:1|c"], Take(_statsd));
        });

    private static List<string> Take(List<string> packets)
    {
        var lines = packets
            .SelectMany(static packet => packet.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            .ToList();
        packets.Clear();
        return lines;
    }

    private async Task PassAsync(int seconds) =>
        await Task.Delay(TimeSpan.FromSeconds(seconds) + TimeSpan.FromMilliseconds(1), _world);

    private void Run(Func<Meter, Task> scenario) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                using var telemetry = new AgentTelemetry(Config, "machine", _world);
                var sender = new MetricSender(
                    telemetry,
                    Config,
                    new MetricServers(SendAsync, Statsite: null, (packet, _) => Keep(_dogstatsd, packet)),
                    _world,
                    NullLogger<MetricSender>.Instance
                );
                var loop = sender.RunAsync(stopping.Token);
                await scenario(telemetry.Create(new MeterOptions("test")));
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
            },
            TimeSpan.FromHours(1)
        );

    private ValueTask SendAsync(ReadOnlyMemory<byte> packet, CancellationToken cancellationToken) =>
        _fault is null ? Keep(_statsd, packet) : throw _fault;

    private static ValueTask Keep(List<string> packets, ReadOnlyMemory<byte> packet)
    {
        packets.Add(Encoding.UTF8.GetString(packet.Span));
        return ValueTask.CompletedTask;
    }
}
