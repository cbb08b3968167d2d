using Praetor.Agent.Diagnosis;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Summaries;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class StatusMetricsTests
{
    private static readonly ClusterStatus Healthy = new() { Datacenter = "dc1", Agents = [new() { Leader = true }] };

    [Fact]
    public void Findings_of_any_kind_are_counted_without_a_series_for_each_node()
    {
        var finding = new Finding
        {
            Kind = "new",
            Severity = "warning",
            Service = "api",
            Source = "web",
        };
        var status = Healthy with { Findings = [finding with { Node = "a" }, finding with { Node = "b" }] };

        Assert.Equal(
            ["""{datacenter="dc1",kind="new",severity="warning",service_name="api",source="web"} 2"""],
            FindSeries("findings", StatusMetrics.Format(status, CatalogSummary.Empty, CallTotalsReply.Empty))
        );
    }

    [Fact]
    public void Server_without_a_leader_omits_the_findings_of_its_outdated_catalog()
    {
        var status = Healthy with
        {
            Agents = [],
            Findings =
            [
                new() { Kind = "disk" },
                new() { Kind = FindingKinds.ServiceLost, Service = "api" },
                new() { Kind = FindingKinds.NodeDown, Cause = new() },
            ],
        };

        var text = StatusMetrics.Format(status, CatalogSummary.Empty, CallTotalsReply.Empty);

        Assert.Equal(["""{datacenter="dc1"} 0"""], FindSeries("has_leader", text));
        Assert.Equal(["""{datacenter="dc1",kind="disk"} 1"""], FindSeries("findings", text));
    }

    [Fact]
    public void Service_names_cannot_break_the_format_or_repeat_a_series()
    {
        var longest = new string('x', 128);
        string[] names = ["a\"\n\\", longest + "1", longest + "2", "\udc80", "\udc81"];
        var status = Healthy with { Findings = [.. names.Select(static it => new Finding { Service = it })] };

        Assert.Equal(
            [
                """{datacenter="dc1",service_name="a\"\n\\"} 1""",
                $$"""{datacenter="dc1",service_name="{{longest}}"} 2""",
                "{datacenter=\"dc1\",service_name=\"\ufffd\"} 2",
            ],
            FindSeries("findings", StatusMetrics.Format(status, CatalogSummary.Empty, CallTotalsReply.Empty))
        );
    }

    [Fact]
    public void Service_has_four_series_and_its_sidecars_have_none()
    {
        var catalog = new CatalogSummary
        {
            ServiceCounts = new() { Warning = 1, Passing = 7 },
            Services =
            [
                new()
                {
                    Name = "api",
                    Instances = new()
                    {
                        Passing = 500,
                        Warning = 2,
                        Critical = 1,
                    },
                },
                new() { Name = "api-sidecar-proxy", SidecarOf = "api" },
            ],
        };

        var text = StatusMetrics.Format(Healthy, catalog, CallTotalsReply.Empty);

        Assert.Equal(
            [
                """{datacenter="dc1",service_name="api",status="passing"} 500""",
                """{datacenter="dc1",service_name="api",status="warning"} 2""",
                """{datacenter="dc1",service_name="api",status="critical"} 1""",
                """{datacenter="dc1",service_name="api",status="maintenance"} 0""",
            ],
            FindSeries("service_instances", text)
        );
        Assert.Equal(["""{datacenter="dc1"} 7"""], FindSeries("services_omitted", text));
    }

    [Fact]
    public void Calls_have_a_counter_for_every_outcome_and_a_cumulative_histogram()
    {
        const string Labels = """{datacenter="dc1",service_name="api",source="web",reporter="source""";
        var total = new CallTotal
        {
            Source = "web",
            Destination = "api",
            Outcomes = [5, 0, 0, 0, 2, 0, 0],
            Buckets = [1, 3, .. new double[8], 1],
            Seconds = 30.5,
        };

        var text = StatusMetrics.Format(Healthy, CatalogSummary.Empty, new() { Totals = [total], Omitted = 1 });

        Assert.Equal(7, FindSeries("mesh_calls_total", text).Count());
        Assert.Contains($"{Labels}\",outcome=\"timeout\"}} 2", FindSeries("mesh_calls_total", text));
        Assert.Contains($"{Labels}\",le=\"20\"}} 4", FindSeries("mesh_response_seconds_bucket", text));
        Assert.Contains($"{Labels}\",le=\"+Inf\"}} 5", FindSeries("mesh_response_seconds_bucket", text));
        Assert.Equal([$"{Labels}\"}} 5"], FindSeries("mesh_response_seconds_count", text));
        Assert.Equal([$"{Labels}\"}} 30.5"], FindSeries("mesh_response_seconds_sum", text));
        Assert.Equal(["""{datacenter="dc1"} 1"""], FindSeries("mesh_pairs_omitted", text));
    }

    private static IEnumerable<string> FindSeries(string name, string text) =>
        from line in text.Split('\n')
        where line.StartsWith($"praetor_{name}{{", StringComparison.Ordinal)
        select line[$"praetor_{name}".Length..];
}
