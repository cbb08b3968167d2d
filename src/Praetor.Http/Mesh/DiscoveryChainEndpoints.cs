using System.Text.Json;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;

namespace Praetor.Http.Mesh;

/// <summary>Where the traffic for a service goes: <c>/v1/discovery-chain/</c>.</summary>
internal sealed class DiscoveryChainEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "GET POST /v1/discovery-chain/",
                Scope.Namespace,
                $"{Common.Blocking} cached compile-dc",
                LargeBodies.Guard(agent, ChainAsync, AclAccess.Read, AclResource.Service)
            ),
        ];

    private ValueTask ChainAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty ? exchange.RespondBadRequestAsync("Missing chain name")
        : exchange.Method == "POST" ? ReadWithOverridesAsync(exchange)
        : ReadAsync(exchange, ChainOverrides.Empty);

    private async ValueTask ReadWithOverridesAsync(ApiExchange exchange)
    {
        if (await TreeBody.ReadAsync(exchange, settings) is not { } tree)
        {
            return;
        }

        if (tree is not (ObjectNode or NullNode))
        {
            await TreeBody.RejectAsync(exchange, $"'' expected a map, got '{tree.GoKind}'");
            return;
        }

        var overrides = WeakDecoder.Read<ChainOverrides>(tree as ObjectNode ?? ObjectNode.Empty, out var errors);
        if (errors.SpellingConflict is { } conflict)
        {
            errors.Add(conflict);
        }

        await (
            errors.WrongValuesText is { Length: > 0 } wrong ? TreeBody.RejectAsync(exchange, wrong)
            : overrides.OverrideMeshGateway.Mode is "" or "none" or "local" or "remote" ? ReadAsync(exchange, overrides)
            : exchange.RespondBadRequestAsync("Invalid OverrideMeshGateway.Mode parameter")
        );
    }

    private ValueTask ReadAsync(ApiExchange exchange, ChainOverrides overrides) =>
        Reads.ReadCatalogAsync(
            exchange,
            agent,
            DiscoveryChainMethods.Get,
            datacenter => new DiscoveryChainRequest
            {
                Datacenter = datacenter,
                Name = exchange.PathRestText(),
                EvaluateInDatacenter = exchange.Query.Get("compile-dc"),
                EvaluateInNamespace = "default",
                EvaluateInPartition = "default",
                OverrideConnectTimeout = overrides.OverrideConnectTimeout,
                OverrideMeshGateway = overrides.OverrideMeshGateway,
                OverrideProtocol = overrides.OverrideProtocol,
            },
            (it, reply) => it.RespondWithJsonAsync(TranslateVirtualIPs(reply.Chain), WriteChain)
        );

    private DiscoveryChain? TranslateVirtualIPs(DiscoveryChain? chain) =>
        agent.Agent.Config.Addresses.IsIPv6Node && chain is { AutoVirtualIPs: { } addresses }
            ? chain with
            {
                AutoVirtualIPs = [.. addresses.Select(VirtualIPForms.ToIPv6)],
            }
            : chain;

    private static void WriteChain(Utf8JsonWriter json, DiscoveryChain? chain)
    {
        json.WriteStartObject();
        json.WritePropertyName("Chain");
        Reads.WriteOrNull(json, chain);
        json.WriteEndObject();
    }
}
