using Praetor.Model.AgentCommands;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.AgentCommands;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.AgentCommands;

/// <summary>The drained node is <c>a</c>. Each instance has the name of its service as its ID.</summary>
public sealed class DrainRulesTests
{
    private static readonly AgentCommand OfNode = new()
    {
        Action = AgentCommandActions.Drain,
        Node = "a",
        Keep = 1,
    };

    private static readonly AgentCommand OfWeb = OfNode with { ServiceID = "web", ServiceName = "web" };

    private readonly StateStore _store = new();
    private ulong _index;

    [Theory]
    [InlineData("passing", "passing", 1, "admitted")]
    [InlineData("passing", "warning", 1, "admitted")]
    [InlineData("passing", "critical", 1, "waits")]
    [InlineData("passing", "maintenance", 1, "waits")]
    [InlineData("passing", "passing critical", 2, "waits")]
    [InlineData("passing", "passing passing", 2, "admitted")]
    [InlineData("passing", "passing", 2, "impossible")]
    [InlineData("passing", "", 1, "impossible")]
    [InlineData("critical", "", 1, "admitted")]
    [InlineData("critical", "critical", 1, "admitted")]
    [InlineData("maintenance", "critical", 1, "waits")]
    [InlineData("alias", "critical", 1, "waits")]
    public void Drain_needs_enough_other_healthy_instances_unless_the_instance_fails(
        string own,
        string others,
        int keep,
        string outcome
    )
    {
        Add("a", "web", own);
        foreach (var (place, state) in others.Split(' ', StringSplitOptions.RemoveEmptyEntries).Index())
        {
            Add($"other{place}", "web", state);
        }

        Assert.Equal(outcome, Decide(OfWeb with { Keep = keep }));
        Assert.Equal(outcome, Decide(OfNode with { Keep = keep }));
    }

    [Fact]
    public void Instance_with_a_pending_drain_does_not_count()
    {
        Add("a", "web");
        Add("b", "web");

        Assert.Equal("waits", Decide(OfWeb, OfWeb with { Node = "b" }));
        Assert.Equal("waits", Decide(OfWeb, OfNode with { Node = "B" }));
        Assert.Equal("admitted", Decide(OfWeb, OfWeb));
        Assert.Equal("admitted", Decide(OfWeb, OfWeb with { Node = "b", ServiceName = "of-another-team" }));
    }

    [Theory]
    [InlineData("passing", "admitted")]
    [InlineData("critical", "waits")]
    public void Instance_counts_only_if_its_sidecar_is_healthy(string state, string outcome)
    {
        Add("a", "web");
        Add("a", "web-sidecar-proxy", sidecarOf: "web");
        Add("b", "web");
        Add("b", "web-sidecar-proxy", state, sidecarOf: "web");

        Assert.Equal(outcome, Decide(OfWeb));
        Assert.Equal(outcome, Decide(OfNode));
    }

    [Fact]
    public void Node_with_all_instances_of_a_service_needs_an_exception_and_names_only_readable_services()
    {
        Add("a", "consul");
        Add("a", "cron");
        Add("a", "cron-sidecar-proxy", sidecarOf: "cron");
        Add("a", "secret");

        var error = new DrainRules(_store.View(), []).Evaluate(OfNode, static it => it != "secret");

        Assert.Equal(RpcErrorCode.Invalid, error?.Code);
        Assert.Matches("registered: cron has 0, 1 not named here .* -except", error?.Text);
        Assert.DoesNotContain("secret", error?.Text, StringComparison.Ordinal);
        Assert.Equal("admitted", Decide(OfNode with { Except = ["CRON", "secret"] }));
    }

    [Fact]
    public void Catalog_shows_a_drain_only_with_the_maintenance_check_of_its_own_instance()
    {
        Add("a", "web", "maintenance");

        Assert.True(DrainRules.IsInCatalog(OfWeb, _store.View()));
        Assert.False(DrainRules.IsInCatalog(OfNode, _store.View()));
        Assert.False(DrainRules.IsInCatalog(OfWeb with { ServiceName = "other" }, _store.View()));
    }

    [Fact]
    public void Drain_that_an_old_follower_has_forwarded_without_its_minimum_is_malformed()
    {
        Assert.Null(OfWeb.Fault());
        Assert.Contains("upgrade the servers", (OfWeb with { Keep = 0 }).Fault(), StringComparison.Ordinal);
    }

    private string Decide(AgentCommand drain, params AgentCommand[] pending) =>
        new DrainRules(_store.View(), pending).Evaluate(drain, static _ => true) switch
        {
            null => "admitted",
            { Text: var text } when text.StartsWith(DrainTexts.MustWait, StringComparison.Ordinal) => "waits",
            _ => "impossible",
        };

    private void Add(string node, string service, string state = "passing", string sidecarOf = "")
    {
        var instance = new NodeService { ID = service, Service = service };
        var proxy = new ConnectProxyConfig { DestinationServiceName = sidecarOf, DestinationServiceID = sidecarOf };
        using var transaction = _store.Begin(++_index);
        transaction.EnsureRegistration(
            new RegisterRequest
            {
                Node = node,
                Address = "192.0.2.1",
                Service =
                    sidecarOf.Length > 0 ? instance with { Kind = ServiceKinds.ConnectProxy, Proxy = proxy } : instance,
                Check = new HealthCheck
                {
                    Node = node,
                    CheckID = state == "maintenance" ? $"_service_maintenance:{service}" : service,
                    ServiceID = service,
                    Type = state == "alias" ? state : "",
                    Status = HealthStatus.IsValid(state) ? state : HealthStatus.Critical,
                },
            }
        );
        transaction.Commit();
    }
}
