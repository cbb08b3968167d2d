using System.Net;

namespace Praetor.Model.Subscriptions;

/// <summary>Subscribes to the instances of a service and to all later changes.</summary>
public sealed record SubscribeRequest
{
    /// <summary>The <see cref="SubscriptionTopic"/> to follow. An unknown number is preserved.</summary>
    public SubscriptionTopic Topic { get; init; }

    /// <summary>The service's name; empty if the request names none.</summary>
    public string Key { get; init; } = "";

    /// <summary>Whether the request is for all subjects of the topic, instead of one key.</summary>
    public bool IsWildcard { get; init; }

    /// <summary>The peer the service was imported from, or empty for a local service.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>The secret of the caller's token; empty for the anonymous token.</summary>
    public string Token { get; init; } = "";

    /// <summary>The index of the last event that the caller got from an earlier subscription; 0 for none.</summary>
    public ulong Index { get; init; }

    /// <summary>The datacenter that handles the request, or empty for the server's own datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// The address whose share of the budgets the subscription uses. It is not sent: the server that receives the
    /// request sets it.
    /// </summary>
    public IPAddress? Client { get; init; }
}

/// <summary>What can be subscribed to, with the numbers and names of Consul's protocol.</summary>
public enum SubscriptionTopic
{
    Unknown = 0,
    ServiceHealth = 1,
    ServiceHealthConnect = 2,
    MeshConfig = 3,
    ServiceResolver = 4,
    IngressGateway = 5,
    ServiceIntentions = 6,
    ServiceList = 7,
    ServiceDefaults = 8,
    APIGateway = 9,
    TCPRoute = 10,
    HTTPRoute = 11,
    InlineCertificate = 12,
    BoundAPIGateway = 13,
    IPRateLimit = 14,
    SamenessGroup = 15,
    JWTProvider = 16,
}
