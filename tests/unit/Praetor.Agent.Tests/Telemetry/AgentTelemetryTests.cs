using System.Diagnostics.Metrics;
using Praetor.Agent.Telemetry;
using Praetor.Configuration;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Wire;
using Xunit;

namespace Praetor.Agent.Tests.Telemetry;

public sealed class AgentTelemetryTests
{
    private static readonly TelemetryConfig WithPrometheus = TelemetryConfig.Default with
    {
        PrometheusRetention = TimeSpan.FromSeconds(30),
    };

    private readonly SimWorld _world = new(seed: 1);

    [Fact]
    public void A_report_has_what_was_measured_in_the_last_finished_interval() =>
        Run(
            TelemetryConfig.Default,
            async (telemetry, meter) =>
            {
                var requests = meter.CreateCounter<long>("rpc.request");
                var durations = meter.CreateHistogram<double>("raft.commitTime", "s");
                requests.Add(2);
                requests.Add(4);
                durations.Record(0.001);
                durations.Record(0.003);
                await PassAsync(seconds: 10);
                requests.Add(100);

                var report = telemetry.Latest();

                var counter = Assert.Single(report.Counters);
                Assert.Equal(("consul.rpc.request", 2L, 6.0), (counter.Name, counter.Tally.Count, counter.Tally.Sum));
                Assert.Equal((2.0, 4.0, 3.0), (counter.Tally.Min, counter.Tally.Max, counter.Tally.Mean));
                Assert.Equal(Math.Sqrt(2), counter.Tally.StandardDeviation, 1e-9);
                var sample = Assert.Single(report.Samples);
                // Instruments measure seconds, Consul reports milliseconds.
                Assert.Equal(("consul.raft.commitTime", 4.0), (sample.Name, sample.Tally.Sum));

                await PassAsync(seconds: 10);
                Assert.Equal(100, Assert.Single(telemetry.Latest().Counters).Tally.Sum);
                Assert.Empty(telemetry.Latest().Samples);
            }
        );

    [Fact]
    public void Before_an_interval_has_ended_the_current_one_is_reported() =>
        Run(
            TelemetryConfig.Default,
            async (telemetry, meter) =>
            {
                var requests = meter.CreateCounter<long>("rpc.request");
                requests.Add(1);
                Assert.Equal(1, Assert.Single(telemetry.Latest().Counters).Tally.Sum);
                requests.Add(1);
                Assert.Equal(2, Assert.Single(telemetry.Latest().Counters).Tally.Sum);
                await PassAsync(seconds: 10);
                Assert.Equal(2, Assert.Single(telemetry.Latest().Counters).Tally.Sum);
            }
        );

    [Fact]
    public void Intervals_begin_at_multiples_of_ten_seconds() =>
        Run(
            TelemetryConfig.Default,
            async (telemetry, _) =>
            {
                var reports = new List<long>();
                for (var number = 0; number < 3; number++)
                {
                    reports.Add((await telemetry.NextAsync(CancellationToken.None))!.Began.ToUnixTimeSeconds());
                }

                Assert.Equal([0, 10, 20], reports);
            }
        );

    [Fact]
    public void A_wait_for_a_report_ends_when_the_agent_stops() =>
        Run(
            TelemetryConfig.Default,
            async (telemetry, _) =>
            {
                var next = telemetry.NextAsync(CancellationToken.None);
                telemetry.EndWaits();
                Assert.Null(await next);
                await PassAsync(seconds: 10);
                Assert.Null(await telemetry.NextAsync(CancellationToken.None));
            }
        );

    [Theory]
    [InlineData(0, "consul.runtime.threads")]
    [InlineData(30, "consul.machine.runtime.threads")]
    public void Gauge_names_include_the_host_name_if_Prometheus_is_enabled(int retention, string name) =>
        Run(
            TelemetryConfig.Default with
            {
                PrometheusRetention = TimeSpan.FromSeconds(retention),
            },
            (telemetry, meter) =>
            {
                meter.CreateObservableGauge("runtime.threads", static () => 7L);
                var gauge = Assert.Single(telemetry.Latest().Gauges);
                Assert.Equal((name, 7.0), (gauge.Name, gauge.Level));
                return Task.CompletedTask;
            }
        );

    [Fact]
    public void A_reload_replaces_the_filter() =>
        Run(
            TelemetryConfig.Default,
            (telemetry, meter) =>
            {
                meter.CreateCounter<long>("rpc.request").Add(1);
                meter.CreateCounter<long>("raft.apply").Add(1);
                telemetry.Apply(TelemetryConfig.Default with { PrefixRules = ["-consul.r", "+consul.raft"] });
                Assert.Equal("consul.raft.apply", Assert.Single(telemetry.Latest().Counters).Name);
                return Task.CompletedTask;
            }
        );

    [Fact]
    public void Prometheus_gets_totals_since_the_start_and_recent_quantiles() =>
        Run(
            WithPrometheus with
            {
                NamesHost = false,
            },
            async (telemetry, meter) =>
            {
                var requests = meter.CreateCounter<long>("rpc.rate-limit", description: "Requests\nthat were refused");
                var durations = meter.CreateHistogram<double>("api.http", "s");
                meter.CreateHistogram<double>("acl.login", "s");
                requests.Add(2);
                for (var number = 1; number <= 100; number++)
                {
                    durations.Record(number * 0.001, KeyValuePair.Create<string, object?>("path", "a\"b"));
                }

                await PassAsync(seconds: 10);
                requests.Add(3);

                var lines = telemetry.PrometheusText()!.Split('\n');

                Assert.Contains("# HELP consul_rpc_rate_limit Requests\\nthat were refused", lines);
                Assert.Contains("# TYPE consul_rpc_rate_limit counter", lines);
                Assert.Contains("consul_rpc_rate_limit 5", lines);
                Assert.Contains("consul_api_http_count{path=\"a\\\"b\"} 100", lines);
                Assert.Contains("consul_api_http_sum{path=\"a\\\"b\"} 5050", lines);
                Assert.InRange(Quantile("consul_api_http{path=\"a\\\"b\",quantile=\"0.9\"} "), 87, 93);
                // It is declared and was not used.
                Assert.Contains("consul_acl_login_count 0", lines);
                Assert.Contains("consul_acl_login{quantile=\"0.5\"} NaN", lines);

                double Quantile(string start) =>
                    double.Parse(
                        lines.Single(line => line.StartsWith(start, StringComparison.Ordinal))[start.Length..]
                    );
            }
        );

    /// <summary>The numbers of fields are those of opentelemetry-proto 1.0.</summary>
    [Fact]
    public void OpenTelemetry_gets_totals_of_the_resource() =>
        Run(
            TelemetryConfig.Default with
            {
                OtlpAddress = new Uri("http://collector:4318/v1/metrics"),
            },
            async (telemetry, meter) =>
            {
                var requests = meter.CreateCounter<long>("rpc.request");
                requests.Add(2, KeyValuePair.Create<string, object?>("datacenter", "dc2"));
                meter.CreateHistogram<double>("raft.commitTime", "s").Record(0.004);
                meter.CreateCounter<long>("rpc.unused");
                await PassAsync(seconds: 20);
                requests.Add(3, KeyValuePair.Create<string, object?>("datacenter", "dc2"));

                var request = telemetry.OtlpRequest(new SortedList<string, string> { ["service.name"] = "consul" });

                var resource = new ProtobufMessage(request).Message(1);
                var attribute = resource.Message(1).Message(1);
                Assert.Equal(("service.name", "consul"), (attribute.Text(1), attribute.Message(2).Text(1)));
                var metrics = resource
                    .Message(2)
                    .List(
                        2,
                        static metric =>
                        {
                            var point = metric.Message(metric.Has(7) ? 7 : 11).Message(1);
                            return (
                                metric.Text(1),
                                BitConverter.UInt64BitsToDouble(point.Number(metric.Has(7) ? 4 : 5)),
                                point.Message(7).Message(2).Text(1)
                            );
                        }
                    );
                Assert.Equal([("consul.raft.commitTime", 4.0, ""), ("consul.rpc.request", 5.0, "dc2")], metrics);
            }
        );

    [Fact]
    public void Prometheus_does_not_get_series_that_were_idle_for_the_retention_time() =>
        Run(
            WithPrometheus,
            async (telemetry, meter) =>
            {
                var queries = meter.CreateCounter<long>("dns.query");
                queries.Add(1, KeyValuePair.Create<string, object?>("type", "A"));
                await PassAsync(seconds: 30);
                Assert.Contains("consul_dns_query{type=\"A\"} 1\n", telemetry.PrometheusText());
                await PassAsync(seconds: 20);
                Assert.DoesNotContain("type=\"A\"", telemetry.PrometheusText());
                // Its total remains.
                queries.Add(1, KeyValuePair.Create<string, object?>("type", "A"));
                Assert.Contains("consul_dns_query{type=\"A\"} 2\n", telemetry.PrometheusText());
            }
        );

    /// <summary>
    /// Consul has this metric only where a rule asks for it. It would cost more than all others of a request.
    /// </summary>
    [Fact]
    public void Samples_that_are_not_reported_are_not_measured() =>
        Run(
            TelemetryConfig.Default,
            (telemetry, meter) =>
            {
                var calls = meter.CreateHistogram<double>("rpc.server.call", "s");
                var durations = meter.CreateHistogram<double>("raft.commitTime", "s");
                Assert.Equal((false, true), (calls.Enabled, durations.Enabled));
                telemetry.Apply(
                    TelemetryConfig.Default with
                    {
                        PrefixRules = ["+consul.rpc.server.call", "-consul.raft"],
                    }
                );
                Assert.Equal((true, false), (calls.Enabled, durations.Enabled));
                calls.Record(0.002);
                Assert.Equal("consul.rpc.server.call", Assert.Single(telemetry.Latest().Samples).Name);
                return Task.CompletedTask;
            }
        );

    [Fact]
    public void Prometheus_gets_nothing_without_a_retention_time() =>
        Run(
            TelemetryConfig.Default,
            (telemetry, _) =>
            {
                Assert.Null(telemetry.PrometheusText());
                return Task.CompletedTask;
            }
        );

    private async Task PassAsync(int seconds) =>
        await Task.Delay(TimeSpan.FromSeconds(seconds) + TimeSpan.FromMilliseconds(1), _world);

    private void Run(TelemetryConfig config, Func<AgentTelemetry, Meter, Task> scenario) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                using var telemetry = new AgentTelemetry(config, "machine", _world);
                var loop = telemetry.RunAsync(stopping.Token);
                await scenario(telemetry, telemetry.Create(new MeterOptions("test")));
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
            },
            TimeSpan.FromHours(1)
        );
}
