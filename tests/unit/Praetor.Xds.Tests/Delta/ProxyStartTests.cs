using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

/// <summary>Bug: Envoy crashed if an aggregate cluster changed before Envoy had started its workers.</summary>
public sealed class ProxyStartTests
{
    private const string Aggregate = "b.default.dc1.internal.td.consul";
    private const string TwoTargets = "'Failover':{'*':{'Targets':[{'Service':'x'},{'Service':'y'}]}}";

    private readonly DeltaSession _session = new();

    [Theory]
    [InlineData("'Failover':{'*':{'Targets':[{'Service':'x'}]}}", false)]
    [InlineData("'Failover':{'*':{'Targets':[{'Service':'x'}]}}", true)]
    [InlineData("'ConnectTimeout':'7s'", false)]
    public void Aggregate_cluster_stays_until_the_first_listeners_have_their_routes_and_secrets(
        string changed,
        bool areRoutesLast
    )
    {
        Offer(TwoTargets);
        Assert.Contains(Aggregate, Subscribe(ResourceType.Cluster));
        Subscribe(ResourceType.Secret, "leaf:web", "roots");

        var resources = Offer(changed);
        (ResourceType, string[]) routes = (ResourceType.Route, [.. resources[ResourceType.Route].Keys]);
        (ResourceType, string[]) secrets = (ResourceType.Secret, ["inbound-roots:web"]);
        var (first, last) = areRoutesLast ? (secrets, routes) : (routes, secrets);
        List<string> early = [.. Subscribe(ResourceType.Listener), .. Subscribe(first.Item1, first.Item2)];
        var late = Subscribe(last.Item1, last.Item2);

        Assert.DoesNotContain(Aggregate, early);
        Assert.DoesNotContain(early, it => it.StartsWith("removed", StringComparison.Ordinal));
        Assert.Contains(Aggregate, late);
        Assert.Contains($"removed failover-target~2~{Aggregate}", late);
    }

    [Fact]
    public void Reconnecting_proxy_gets_a_changed_aggregate_cluster_at_once()
    {
        Offer(TwoTargets);

        _session.Receive(
            new DeltaRequest { TypeUrl = ResourceType.Cluster.Url(), InitialVersions = { [Aggregate] = "old" } }
        );

        Assert.Contains(_session.Next()!.Resources, it => it.Name == Aggregate);
    }

    private ResourceSet Offer(string resolver)
    {
        var resources = new RenderedSidecar(
            "'Mode':''",
            RenderedGateway.Entry<ServiceResolver>(ConfigEntryKinds.ServiceResolver, $"{{'Name':'b',{resolver}}}"),
            RenderedGateway.Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                "{'Name':'a','ConnectTimeout':'1s'}"
            )
        ).Resources;
        _session.Offer(resources, isPartial: false);
        return resources;
    }

    /// <summary>Acknowledges all responses that follow the subscription, and returns the names in them.</summary>
    private List<string> Subscribe(ResourceType type, params string[] names)
    {
        Assert.True(type != ResourceType.Route || names.Length > 0);
        _session.Receive(new DeltaRequest { TypeUrl = type.Url(), Subscribe = { names } });
        var sent = new List<string>();
        while (_session.Next() is { } response)
        {
            sent.AddRange(
                response.Resources.Select(it => it.Name).Concat(response.Removed.Select(it => $"removed {it}"))
            );
            _session.Receive(new DeltaRequest { TypeUrl = response.TypeUrl, ResponseNonce = response.Nonce });
        }

        return sent;
    }
}
