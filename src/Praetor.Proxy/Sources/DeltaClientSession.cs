using Envoy.Config.Core.V3;
using Envoy.Service.Discovery.V3;
using Grpc.Core;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Implements the client side of one incremental xDS stream. It applies each response, and returns the requests to send
/// next.
/// </summary>
/// <remarks>
/// The session subscribes to all clusters and listeners, and by name to the endpoints, routes and secrets that they name.
/// See https://www.envoyproxy.io/docs/envoy/latest/api-docs/xds_protocol#incremental-xds.
/// </remarks>
internal sealed class DeltaClientSession(ProxyTables tables)
{
    // A type gets an entry with its first request, which lists the versions that the proxy has from an earlier stream.
    private readonly Dictionary<string, HashSet<string>> _subscribed = [];

    public List<DeltaDiscoveryRequest> Begin(Node node)
    {
        List<DeltaDiscoveryRequest> requests =
        [
            First(TypeUrls.Clusters),
            .. Resubscribe(TypeUrls.Endpoints),
            First(TypeUrls.Listeners),
            .. Resubscribe(TypeUrls.Routes),
            .. Resubscribe(TypeUrls.Secrets),
        ];
        requests[0].Node = node;
        return requests;
    }

    /// <summary>
    /// Applies a response. Returns the subscription changes, followed by an ACK or by a NACK with the reasons.
    /// </summary>
    public List<DeltaDiscoveryRequest> Take(DeltaDiscoveryResponse response)
    {
        var type = response.TypeUrl;
        var faults = TypeUrls.All.Contains(type)
            ? tables.Apply(type, response.Resources, response.RemovedResources)
            : [$"the proxy did not subscribe to {type}"];
        var reply = new DeltaDiscoveryRequest
        {
            TypeUrl = type,
            ResponseNonce = response.Nonce,
            ErrorDetail =
                faults.Count == 0
                    ? null
                    : new() { Code = (int)StatusCode.InvalidArgument, Message = string.Join("; ", faults.Take(10)) },
        };
        return type switch
        {
            TypeUrls.Clusters => [.. Resubscribe(TypeUrls.Endpoints), reply],
            TypeUrls.Listeners => [.. Resubscribe(TypeUrls.Routes), .. Resubscribe(TypeUrls.Secrets), reply],
            _ => [reply],
        };
    }

    private DeltaDiscoveryRequest First(string type) =>
        new()
        {
            TypeUrl = type,
            InitialResourceVersions =
            {
                tables
                    .Held.Where(it => it.Key.Type == type)
                    .ToDictionary(static it => it.Key.Name, static it => it.Value.Version),
            },
        };

    /// <summary>
    /// Returns no request if the wanted names have not changed. This also avoids a first request without names, which
    /// would be a wildcard subscription.
    /// </summary>
    private List<DeltaDiscoveryRequest> Resubscribe(string type)
    {
        var (wanted, before) = (tables.Wanted(type), _subscribed.GetValueOrDefault(type));
        if (wanted.SetEquals(before ?? []))
        {
            return [];
        }

        var request = before is null ? First(type) : new DeltaDiscoveryRequest { TypeUrl = type };
        request.ResourceNamesSubscribe.Add(wanted.Except(before ?? []).Order(StringComparer.Ordinal));
        request.ResourceNamesUnsubscribe.Add((before ?? []).Except(wanted).Order(StringComparer.Ordinal));
        tables.Apply(type, [], request.ResourceNamesUnsubscribe);
        _subscribed[type] = wanted;
        return [request];
    }
}
