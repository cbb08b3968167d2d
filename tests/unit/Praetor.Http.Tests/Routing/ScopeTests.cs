using System.Net;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Routing;

public sealed class ScopeTests
{
    // Both lists were observed on Consul 1.16.4.
    private const string IgnoringBoth = """
        PUT acl/bootstrap, POST acl/logout, GET acl/replication, GET acl/token/self, PUT agent/token/x, GET agent/self, GET agent/host,
        GET agent/version, PUT agent/maintenance, GET agent/metrics, PUT agent/check/update/x, GET agent/connect/ca/roots,
        PUT agent/service/maintenance/x, GET catalog/datacenters, DELETE config/x/y, PUT config, GET connect/ca/configuration,
        PUT connect/ca/configuration, GET connect/ca/roots, GET connect/intentions/x, DELETE connect/intentions/x, GET coordinate/datacenters,
        GET internal/federation-states, GET internal/federation-states/mesh-gateways, GET internal/federation-state/x, PUT event/fire/x,
        GET event/list, GET internal/ui/catalog-overview, POST internal/acl/authorize, GET operator/raft/configuration,
        DELETE operator/raft/peer, GET operator/keyring, POST operator/keyring, PUT operator/keyring, DELETE operator/keyring,
        GET operator/autopilot/configuration, PUT operator/autopilot/configuration, GET operator/autopilot/health,
        GET operator/autopilot/state, POST peering/establish, GET query, POST query, GET query/x, GET status/leader,
        GET status/peers, PUT txn
        """;

    private const string IgnoringOnlyNamespace =
        "GET agent/members, GET catalog/nodes, GET coordinate/nodes, GET coordinate/node/x, GET peering/x, DELETE peering/x, GET peerings, POST peering/token";

    [Fact]
    public void Endpoints_ignore_what_they_ignore_in_Consul()
    {
        Assert.All(
            Split(IgnoringBoth),
            static it => Assert.True(FindScope(it) is Scope.Global or Scope.DefaultNamespace)
        );
        Assert.All(Split(IgnoringOnlyNamespace), static it => Assert.Equal(Scope.Partition, FindScope(it)));

        static string[] Split(string requests) => requests.Split(',', StringSplitOptions.TrimEntries);

        static Scope? FindScope(string request) =>
            ApiRoutes.Find("/v1/" + request.Split(' ')[1])?.GetScope(request.Split(' ')[0]);
    }

    [Theory]
    [InlineData("GET", "ns=other", false)]
    [InlineData("PUT", "ns=default", true)]
    [InlineData("DELETE", "ns=Default&partition=default", false)]
    [InlineData("DELETE", "ns=other", true)]
    [InlineData("DELETE", "partition=other", true)]
    public void Each_method_of_an_intention_has_its_own_scope(string method, string query, bool isRejected)
    {
        var route = ApiRoutes.Find("/v1/connect/intentions/x");
        using var exchange = new ApiExchange();
        exchange.Begin(RequestFeatures.Create(method));

        Assert.NotNull(route);
        Assert.True(exchange.Query.TryParse(query));
        Assert.Equal(isRejected, route.ValidateScope(exchange) is not null);
    }

    /// <summary>Bug: consul-k8s could not deregister pods, because it lists the nodes with <c>ns=*</c>.</summary>
    [Theory]
    [InlineData("catalog/nodes?ns=*", "", null)]
    [InlineData("catalog/nodes", "X-Consul-Namespace", null)]
    [InlineData("catalog/nodes?ns=*&partition=p", "", "Invalid query parameter: \"partition\"")]
    [InlineData("catalog/nodes", "X-Consul-Partition", "Invalid header: \"X-Consul-Partition\"")]
    [InlineData("catalog/datacenters?ns=n&partition=p", "", null)]
    [InlineData("catalog/services?ns=n&partition=p", "", "Invalid query parameter: \"ns\"")]
    [InlineData("config/mesh/mesh", "X-Consul-Namespace", "Invalid header: \"X-Consul-Namespace\"")]
    public async Task Only_endpoints_with_namespaces_or_partitions_reject_them(
        string target,
        string header,
        string? error
    )
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.Invalid("reached the server"));
        if (header.Length > 0)
        {
            agent.Client.DefaultRequestHeaders.Add(header, "x");
        }

        using var response = await agent.Client.GetAsync("/v1/" + target);

        Assert.StartsWith(
            error ?? "reached the server",
            await response.Content.ReadAsStringAsync(),
            StringComparison.Ordinal
        );
        Assert.Equal(error is not null, response.StatusCode == HttpStatusCode.BadRequest);
    }
}
