using System.Globalization;
using Praetor.Foundation.Wire;
using Praetor.Http.Requests;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;

namespace Praetor.Http.Agent;

/// <summary>Converts services to the form of the agent's endpoints.</summary>
internal static class AgentServices
{
    private static readonly Weights DefaultWeights = new() { Passing = 1, Warning = 1 };

    /// <summary>The service without the members that the agent's endpoints do not show.</summary>
    public static AgentService From(NodeService service, ApiAgent agent) =>
        new()
        {
            Kind = service.Kind,
            ID = service.ID,
            Service = service.Service,
            Tags = service.Tags ?? [],
            Meta = service.Meta ?? WireMap<string>.Empty,
            Port = service.EffectivePort,
            Ports = service.Ports,
            Address = service.Address,
            SocketPath = service.SocketPath,
            TaggedAddresses = agent.ChooseTranslation(agent.Datacenter).Translate(service).TaggedAddresses,
            Weights = service.Weights ?? DefaultWeights,
            EnableTagOverride = service.EnableTagOverride,
            Proxy = HasProxy(service) ? AgentServiceProxy.From(service.Proxy) : null,
            Connect = service.Connect.Native ? new ServiceConnect { Native = true } : null,
            PeerName = service.PeerName,
            Datacenter = agent.Datacenter,
            Locality = service.Locality,
        };

    /// <summary>The service with a hash of its content, for blocking queries.</summary>
    public static AgentService WithHash(AgentService service)
    {
        // FNV-1a is fast and stable between runs. A deliberate collision harms only the client that causes it.
        var hash = 14695981039346656037UL;
        foreach (var b in GoJson.Encode(service, GoJson.Compact))
        {
            hash = (hash ^ b) * 1099511628211UL;
        }

        return service with
        {
            ContentHash = hash.ToString("x", CultureInfo.InvariantCulture),
        };
    }

    private static bool HasProxy(NodeService service) =>
        service.Kind
            is ServiceKinds.ConnectProxy
                or ServiceKinds.MeshGateway
                or ServiceKinds.TerminatingGateway
                or ServiceKinds.IngressGateway
                or ServiceKinds.ApiGateway;
}
