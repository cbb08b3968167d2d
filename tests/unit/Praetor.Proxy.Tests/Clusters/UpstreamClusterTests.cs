using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Praetor.Proxy.Clusters;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Proxy.Tests.Clusters;

public sealed class UpstreamClusterTests
{
    private const string NoPanic = "'commonLbConfig':{'healthyPanicThreshold':{}}";

    private readonly TestTables _proxy = new();

    [Fact]
    public void Round_robin_gives_each_host_its_weight_in_each_round()
    {
        var random = new Random(TestSeeds.Shift(1));
        for (var trial = 0; trial < 200; trial++)
        {
            var weights = Enumerable.Range(0, random.Next(1, 7)).Select(_ => random.Next(1, 20)).ToList();
            var cluster = BuildCluster(
                "api",
                "",
                [.. weights.Select((weight, port) => BuildHost(port, weight: weight))]
            );

            var counts = Enumerable
                .Range(0, weights.Sum())
                .CountBy(_ => GetPort(cluster.Choose(null, null)))
                .OrderBy(static it => it.Key);

            Assert.Equal(weights, counts.Select(static it => it.Value));
        }
    }

    [Theory]
    [InlineData(3, 100)]
    [InlineData(2, 70)]
    [InlineData(1, 35)]
    [InlineData(0, 0)]
    public void Failover_target_receives_its_healthy_share_times_the_overprovisioning_factor(
        int healthyOfFour,
        int percent
    )
    {
        BuildCluster(
            "near",
            NoPanic,
            [.. Enumerable.Range(0, 4).Select(port => BuildHost(port, isHealthy: port < healthyOfFour))]
        );
        BuildCluster("far", NoPanic, [BuildHost(9)]);
        var both = BuildCluster(
            "both",
            "'clusterType':{'typedConfig':{'@type':'type.googleapis.com/envoy.extensions.clusters.aggregate.v3.ClusterConfig','clusters':['near','far']}}",
            []
        );

        Assert.Equal(percent, Enumerable.Range(0, 100).Count(hash => GetPort(both.Choose((ulong)hash, null)) != 9));
    }

    [Theory]
    [InlineData("", 3)]
    [InlineData(NoPanic, 1)]
    public void Unhealthy_hosts_are_used_only_below_the_panic_threshold(string settings, int used)
    {
        var cluster = BuildCluster(
            "api",
            settings,
            [BuildHost(1), BuildHost(2, isHealthy: false), BuildHost(3, isHealthy: false)]
        );

        Assert.Equal(used, ListPorts(cluster).Count);
    }

    [Fact]
    public void Ejection_time_of_a_host_grows_and_survives_changes_of_other_hosts()
    {
        var cluster = BuildCluster(
            "api",
            $"{NoPanic},'outlierDetection':{{'consecutive5xx':1,'maxEjectionPercent':50}}",
            [BuildHost(1), BuildHost(2)]
        );
        var hosts = Enumerable
            .Range(0, 2)
            .Select(_ => cluster.Choose(null, null))
            .OfType<Host>()
            .OrderBy(GetPort)
            .ToList();
        foreach (var seconds in (int[])[30, 60])
        {
            hosts.ForEach(host => cluster.Report(host, hasFailed: true));
            cluster.Assign(BuildAssignment([BuildHost(2), BuildHost(1)]));

            _proxy.Clock.Advance(TimeSpan.FromSeconds(seconds - 1));
            Assert.Equal([2], ListPorts(cluster));
            _proxy.Clock.Advance(TimeSpan.FromSeconds(1));
            Assert.Equal([1, 2], ListPorts(cluster));
        }
    }

    /// <summary>Bug: all calls failed after a new container had taken over the address of a stale instance.</summary>
    [Fact]
    public void Healthy_instance_wins_over_a_critical_instance_with_the_same_address() =>
        Assert.Equal([1], ListPorts(BuildCluster("api", NoPanic, [BuildHost(1, isHealthy: false), BuildHost(1)])));

    [Fact]
    public void Aggregate_that_names_itself_has_no_host() =>
        Assert.Null(
            BuildCluster(
                    "loop",
                    "'clusterType':{'typedConfig':{'@type':'type.googleapis.com/envoy.extensions.clusters.aggregate.v3.ClusterConfig','clusters':['loop']}}",
                    []
                )
                .Choose(null, null)
        );

    private static LbEndpoint BuildHost(int port, int weight = 1, bool isHealthy = true) =>
        new()
        {
            Endpoint = new()
            {
                Address = new()
                {
                    SocketAddress = new() { Address = "10.0.0.1", PortValue = (uint)port },
                },
            },
            LoadBalancingWeight = (uint)weight,
            HealthStatus = isHealthy ? HealthStatus.Healthy : HealthStatus.Unhealthy,
        };

    private static ClusterLoadAssignment BuildAssignment(LbEndpoint[] hosts) =>
        new() { Endpoints = { new LocalityLbEndpoints { LbEndpoints = { hosts } } } };

    private static int GetPort(Host? host) => Assert.IsType<System.Net.IPEndPoint>(host?.Address).Port;

    private static List<int> ListPorts(UpstreamCluster cluster) =>
        [.. Enumerable.Range(0, 12).Select(_ => GetPort(cluster.Choose(null, null))).Distinct().Order()];

    private UpstreamCluster BuildCluster(string name, string settings, LbEndpoint[] hosts)
    {
        var cluster = TestTables.Json.Parse<Cluster>($"{{{settings}}}".Replace('\'', '"'));
        (cluster.Name, cluster.LoadAssignment) = (name, BuildAssignment(hosts));
        Assert.Null(_proxy.Put(name, cluster));
        return Assert.IsType<UpstreamCluster>(_proxy.Tables.FindCluster(name));
    }
}
