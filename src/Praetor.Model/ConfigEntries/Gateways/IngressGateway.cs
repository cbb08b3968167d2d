using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The <c>ingress-gateway</c> config entry defines the ports on which a gateway lets traffic into the mesh.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressGateway : ConfigEntryRecord, IConfigEntryRecord<IngressGateway>
{
    /// <summary>The kind must be <c>ingress-gateway</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.IngressGateway;

    /// <inheritdoc cref="ApiGateway.Name"/>
    public string Name { get; init; } = "";

    /// <summary>The TLS settings for listeners that have no TLS settings of their own.</summary>
    [FieldName("TLS")]
    public IngressTls Tls { get; init; } = IngressTls.Empty;

    /// <summary>The ports on which the gateway accepts traffic.</summary>
    public IReadOnlyList<IngressListener>? Listeners { get; init; }

    /// <summary>The limits for services that have no limits of their own.</summary>
    [JsonField(OmitEmpty = true)]
    public IngressLimits? Defaults { get; init; }

    /// <inheritdoc/>
    public IngressGateway Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.IngressGateway,
            Listeners = Listeners
                ?.Select(static it =>
                    it with
                    {
                        Protocol = it.Protocol.Length == 0 ? "tcp" : it.Protocol.ToLowerInvariant(),
                    }
                )
                .ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => IngressRules.Validate(this);
}

/// <summary>One port of an <see cref="IngressGateway"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressListener
{
    /// <summary>The port to listen on. Each listener needs a different port. This field is required.</summary>
    public int Port { get; init; }

    /// <summary>
    /// The protocol of the listener and its services, which is <c>tcp</c>, <c>http</c>, <c>http2</c> or <c>grpc</c>.
    /// The default is <c>tcp</c>.
    /// </summary>
    public string Protocol { get; init; } = "";

    /// <summary>The TLS settings of this listener. The default is the gateway's <c>TLS</c>.</summary>
    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public IngressTls? Tls { get; init; }

    /// <summary>
    /// The services that the listener exposes. A <c>tcp</c> listener can have only one service. This field is required.
    /// </summary>
    public IReadOnlyList<IngressService>? Services { get; init; }
}

/// <summary>A service behind an <see cref="IngressListener"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressService
{
    /// <summary>
    /// The name of the service. Except on a <c>tcp</c> listener, <c>*</c> selects all services that have the listener's
    /// protocol. This field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The values of the <c>Host</c> header that lead to the service. You cannot set hosts on a <c>tcp</c> listener or
    /// for the service <c>*</c>. The default is <c>NAME.ingress.*</c>.
    /// </summary>
    public IReadOnlyList<string>? Hosts { get; init; }

    /// <summary>A separate certificate for the names in <c>Hosts</c>.</summary>
    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public IngressServiceTls? Tls { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.RequestHeaders"/>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.ResponseHeaders"/>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }

    /// <inheritdoc cref="IngressLimits.MaxConnections"/>
    [JsonField(OmitEmpty = true)]
    public uint MaxConnections { get; init; }

    /// <inheritdoc cref="IngressLimits.MaxPendingRequests"/>
    [JsonField(OmitEmpty = true)]
    public uint MaxPendingRequests { get; init; }

    /// <inheritdoc cref="IngressLimits.MaxConcurrentRequests"/>
    [JsonField(OmitEmpty = true)]
    public uint MaxConcurrentRequests { get; init; }

    /// <inheritdoc cref="UpstreamConfig.PassiveHealthCheck"/>
    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }

    /// <summary>Your own key/value pairs for this service.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>Limits of a gateway's traffic to each service; 0 for the proxy's default.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressLimits
{
    /// <summary>The maximum number of connections from one gateway instance to the service.</summary>
    public uint MaxConnections { get; init; }

    /// <summary>The maximum number of HTTP requests that wait for a connection to the service.</summary>
    public uint MaxPendingRequests { get; init; }

    /// <summary>The maximum number of HTTP requests to the service that are in progress at the same time.</summary>
    public uint MaxConcurrentRequests { get; init; }

    /// <inheritdoc cref="UpstreamConfig.PassiveHealthCheck"/>
    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }
}
