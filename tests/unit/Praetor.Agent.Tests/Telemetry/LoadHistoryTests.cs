using System.Diagnostics.Metrics;
using Praetor.Agent.Telemetry;
using Praetor.Model.Diagnosis;
using Xunit;

namespace Praetor.Agent.Tests.Telemetry;

public sealed class LoadHistoryTests
{
    [Fact]
    public void Keeps_an_hour_of_rates_and_commit_times()
    {
        using var registry = new MetricRegistry(keepsDistributions: false, static _ => true);
        var history = new LoadHistory(registry, TimeSpan.FromSeconds(10));
        for (var time = 0; time < 360; time++)
        {
            history.Add(new LoadSample { Time = time });
        }

        var meter = registry.Create(new MeterOptions("test"));
        meter.CreateCounter<long>("rpc.request").Add(25);
        var commits = meter.CreateHistogram<double>("raft.commitTime", "s");
        commits.Record(0.001);
        commits.Record(0.003);
        new MetricCollector(registry).Read();
        history.Add(LoadSample.Empty);

        var samples = history.Copy();
        Assert.Equal(new LoadSample { Time = 1 }, samples[0]);
        Assert.Equal(
            new LoadSample
            {
                RpcRequests = 2.5,
                CommitMilliseconds = 2,
                CommitMillisecondsMax = 3,
            },
            samples[359]
        );
    }
}
