using System.Globalization;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;

namespace Praetor.Http.Operations;

/// <summary>Reads and holds the cluster version: <c>/v1/praetor/cluster-version</c>.</summary>
internal sealed class ClusterVersionEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/cluster-version", Scope.Namespace, "dc", ReadAsync),
            new("PUT /v1/praetor/cluster-version/hold", Scope.Namespace, "dc version", HoldAsync),
            new("PUT /v1/praetor/cluster-version/release", Scope.Namespace, "dc", it => ChangeAsync(it, held: null)),
        ];

    private async ValueTask ReadAsync(ApiExchange exchange)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
        };
        var result = await agent.Server.CallAsync(VersionMethods.Get, request, exchange.Aborted);
        await (
            result.TryGet(out var status, out var error)
                ? exchange.RespondWithJsonAsync(status)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private ValueTask HoldAsync(ApiExchange exchange)
    {
        var text = exchange.Query.Get("version");
        var level = ushort.TryParse(text, CultureInfo.InvariantCulture, out var version)
            ? FeatureLevel.FromVersion(version)
            : FeatureLevel.ParseConsul(text);
        return level is null
            ? exchange.RespondBadRequestAsync(
                "The parameter version must be a cluster version, such as 0 or 1, or a Consul release from 1.16 on, such as 1.22.1"
            )
            : ChangeAsync(exchange, level);
    }

    private async ValueTask ChangeAsync(ApiExchange exchange, FeatureLevel? held)
    {
        var request = new VersionHoldRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            IsHeld = held is not null,
            Version = held?.Version ?? 0,
            ConsulRelease = held?.ConsulRelease ?? "",
        };
        var result = await agent.Server.CallAsync(VersionMethods.Hold, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }
}
