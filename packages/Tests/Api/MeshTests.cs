using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests.Api;

public sealed class MeshTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task CA_is_configured_and_issues_a_leaf_certificate()
    {
        await Eventually.TrueAsync(async () => (await _client.CA.ListRootsAsync()).Value.Roots.Count > 0);
        var configuration = (await _client.CA.GetConfigurationAsync()).Value;
        configuration.Config!["LeafCertTTL"] = "2h";
        await _client.CA.SetConfigurationAsync(configuration);

        var leaf = (await _client.CA.GetLeafCertificateAsync("web")).Value;

        Assert.EndsWith("/svc/web", leaf.ServiceUri);
        Assert.InRange((leaf.ValidBefore - leaf.ValidAfter)!.Value.TotalHours, 1.9, 2.1);
        var verdict = await _client.Intentions.AuthorizeConnectionAsync(
            new() { Target = "closed", ClientCertUri = leaf.ServiceUri }
        );
        Assert.False(verdict.Authorized);
        Assert.NotEmpty(verdict.Reason);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Root_certificate_is_rotated()
    {
        await Eventually.TrueAsync(async () => (await _client.CA.ListRootsAsync()).Value.Roots.Count > 0);
        var old = (await _client.CA.ListRootsAsync()).Value.ActiveRootId;

        await _client.CA.RotateRootAsync(old);

        Assert.NotEqual(old, (await _client.CA.ListRootsAsync()).Value.ActiveRootId);
    }

    [Fact]
    public async Task Discovery_chain_is_compiled_with_overrides()
    {
        await Eventually.TrueAsync(async () =>
            (await _client.Mesh.GetDiscoveryChainAsync("db")).Value.Protocol == "tcp"
        );
        var timeout = TimeSpan.FromSeconds(7);

        var chain = (
            await _client.Mesh.CompileDiscoveryChainAsync("db", new() { OverrideConnectTimeout = timeout })
        ).Value;

        Assert.Equal(timeout, chain.Nodes[chain.StartNode].Resolver?.ConnectTimeout);
    }

    [Fact]
    public async Task Intention_with_an_ID_is_changed_matched_and_deleted()
    {
        var intentions = _client.Intentions;
        var id = (
            await intentions.CreateWithIdAsync(
                new()
                {
                    SourceName = "a",
                    DestinationName = "b",
                    SourceType = "consul",
                    Action = "allow",
                }
            )
        ).Id;
        var intention = (await intentions.GetByIdAsync(id)).Value!;
        intention.Action = "deny";
        await intentions.UpdateByIdAsync(id, intention);

        var matches = (await intentions.MatchAsync("destination", ["b", "c"])).Value;
        Assert.Equal("deny", Assert.Single(matches["b"]!).Action);
        Assert.Empty(matches["c"] ?? []);
        await intentions.DeleteByIdAsync(id);
        Assert.Null((await intentions.GetByIdAsync(id)).Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Intention_has_HTTP_permissions()
    {
        await _client.ConfigEntries.PutAsync(new ServiceDefaultsEntry { Name = "y", Protocol = "http" });
        var rule = new PermissionRule
        {
            Action = "allow",
            Http = new() { PathPrefix = "/a" },
        };
        await _client.Intentions.PutAsync(
            new()
            {
                SourceName = "x",
                DestinationName = "y",
                Permissions = [rule],
            }
        );

        Assert.Equal("/a", (await _client.Intentions.GetAsync("x", "y")).Value?.Permissions?[0].Http?.PathPrefix);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Two_clusters_are_peered()
    {
        await using var other = new AgentProcess { Configuration = $"ports {{ grpc_tls = {Ports.Free()} }}" };
        await other.InitializeAsync();
        var token = "";
        // The token contains the CA's root certificate, which a new cluster creates in the background.
        await Eventually.TrueAsync(async () =>
            (token = await other.Client.Peerings.GenerateTokenAsync(new() { PeerName = "dialer" })) is not ""
        );

        await _client.Peerings.EstablishAsync(new() { PeerName = "other", PeeringToken = token });

        await Eventually.TrueAsync(async () =>
            (await _client.Peerings.GetAsync("other")).Value?.State == PeeringState.Active
        );
        Assert.Null(Assert.Single((await other.Client.Peerings.ListAsync()).Value).DeletedAt);
        await _client.Peerings.DeleteAsync("other");
        await Eventually.TrueAsync(async () => (await _client.Peerings.GetAsync("other")).Value is null);
    }
}
