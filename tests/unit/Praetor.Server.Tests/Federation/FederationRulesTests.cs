using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Server.Federation;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Xunit;
using static Praetor.Server.Tests.Federation.SampleGateways;

namespace Praetor.Server.Tests.Federation;

public sealed class FederationRulesTests
{
    private static readonly GoTime Later = GoTime.From(DateTimeOffset.UnixEpoch);

    private static readonly FederationState[] States =
    [
        BuildState("dc1", Create("a")),
        BuildState("dc2", Create("b"), Create("down", HealthStatus.Critical), Create("plain", exposes: "0")),
        BuildState("dc3", Create("c", HealthStatus.Warning)),
        BuildState("dc4", Create("d", HealthStatus.Critical)),
    ];

    [Fact]
    public void State_is_written_when_it_is_missing_or_a_gateway_differs()
    {
        Assert.False(FederationRules.IsCurrent([], stored: null, written: BuildState("dc1")));
        Assert.True(FederationRules.IsCurrent([], new FederationState(), written: null));
        Assert.True(FederationRules.IsCurrent([Create("a")], States[0], written: null));
        Assert.False(FederationRules.IsCurrent([Create("a", HealthStatus.Critical)], States[0], written: null));
    }

    [Fact]
    public void State_that_the_primary_has_normalized_is_not_rewritten_unless_another_write_changed_it()
    {
        var written = States[0] with { UpdatedAt = Later };
        var changed = BuildState("dc1", Create("a") with { Checks = null });

        Assert.True(FederationRules.IsCurrent([Create("a")], changed with { UpdatedAt = Later }, written));
        Assert.False(FederationRules.IsCurrent([Create("a")], changed, written));
    }

    [Fact]
    public void Secondary_copies_changed_federation_states_and_deletes_missing_ones()
    {
        FederationState[] local = [.. States.Select(static it => it with { PrimaryModifyIndex = 5, ModifyIndex = 9 })];
        FederationState[] primary =
        [
            States[0] with
            {
                ModifyIndex = 5,
            },
            States[1] with
            {
                ModifyIndex = 4,
            },
            States[2] with
            {
                ModifyIndex = 5,
                UpdatedAt = Later,
            },
            BuildState("dc5") with
            {
                ModifyIndex = 7,
            },
        ];

        Assert.Equal(
            ["dc2 4", "dc3 5", "dc5 7"],
            FederationRules.ToCopy(local, primary).Select(static it => $"{it.Datacenter} {it.PrimaryModifyIndex}")
        );
        Assert.Equal(["dc4"], FederationRules.ToDelete(local, primary.Select(static it => it.Datacenter)));
    }

    [Fact]
    public void Server_uses_its_own_healthy_gateways_that_expose_servers()
    {
        Assert.Equal("lan-a:1", Text(LocatorIn("dc1", States).To("dc2")));
        Assert.Equal("lan-b:1", Text(LocatorIn("dc2", States).To("dc3")));
        Assert.Equal("", Text(LocatorIn("dc4", States).To("dc3")));
        Assert.Equal(["dc1", "dc3"], LocatorIn("dc2", States).Datacenters());
    }

    [Fact]
    public void New_secondary_uses_the_configured_primary_gateways_only_to_reach_the_primary()
    {
        var locator = LocatorIn("dc2", []);
        locator.UsePrimaryGateways([new DnsEndPoint("given", 3)]);

        Assert.Equal(("given:3", ""), (Text(locator.To("dc1")), Text(locator.To("dc3"))));
    }

    [Theory]
    [InlineData("", "lan-b:1 wan-a:2")]
    [InlineData("Began", "wan-a:2 lan-b:1")]
    [InlineData("Began Succeeded", "lan-b:1 wan-a:2")]
    [InlineData("Began Succeeded Failed Failed", "lan-b:1 wan-a:2")]
    [InlineData("Began Succeeded Failed Failed Failed", "wan-a:2 lan-b:1")]
    [InlineData("Began Failed Ended", "lan-b:1 wan-a:2")]
    public void Leader_prefers_the_gateways_of_the_primary_while_replication_does_not_work(
        string events,
        string expected
    )
    {
        var locator = LocatorIn("dc2", States);
        foreach (var it in events.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            locator.Report(Enum.Parse<ReplicationEvent>(it));
        }

        Assert.Equal(expected, Text(locator.To("dc1")));
    }

    [Fact]
    public void Connections_are_spread_over_all_gateways_and_each_tries_two()
    {
        var locator = LocatorIn("dc1", [BuildState("dc1", Create("a"), Create("b"), Create("c"))]);

        var choices = Enumerable.Range(0, 50).Select(_ => locator.To("dc2")).ToList();

        Assert.All(choices, static it => Assert.Equal(2, it.Distinct().Count()));
        Assert.Equal(3, choices.Select(static it => it[0]).Distinct().Count());
    }

    /// <summary>
    /// Bug: a secondary datacenter learned of its own gateway only from the primary one, which it could reach only
    /// through that gateway.
    /// </summary>
    [Fact]
    public void Own_gateway_is_used_before_its_federation_state_is_replicated()
    {
        var store = new StateStore();
        using (var transaction = store.Begin(1))
        {
            var gateway = (Create("b").Service ?? NodeService.Empty) with
            {
                ID = "gw",
                Service = "gw",
                Kind = ServiceKinds.MeshGateway,
            };
            transaction.EnsureRegistration(
                new()
                {
                    Node = "b",
                    Address = "lan-b",
                    Service = gateway,
                }
            );
            transaction.Commit();
        }

        Assert.Equal("lan-b:1", Text(LocatorIn("dc2", [.. GatewayLocator.StatesIn(store.View(), "dc2")]).To("dc1")));
    }

    private static GatewayLocator LocatorIn(string datacenter, FederationState[] states) =>
        new(
            () => states,
            RunningServer.Settings with
            {
                Datacenter = datacenter,
                PrimaryDatacenter = "dc1",
            },
            new Random(1)
        );

    private static string Text(IReadOnlyList<DnsEndPoint> gateways) =>
        string.Join(' ', gateways.Select(static it => $"{it.Host}:{it.Port}"));
}
