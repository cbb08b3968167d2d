using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>ingress-gateway</c>: the ports on which a gateway lets traffic into the mesh.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressGateway : ConfigEntryRecord, IConfigEntryRecord<IngressGateway>
{
    public string Kind { get; init; } = ConfigEntryKinds.IngressGateway;

    public string Name { get; init; } = "";

    /// <summary>Applies to the listeners that have no settings of their own.</summary>
    [FieldName("TLS")]
    public IngressTls Tls { get; init; } = IngressTls.Empty;

    public IReadOnlyList<IngressListener>? Listeners { get; init; }

    /// <summary>Apply to the services that have no limits of their own.</summary>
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
    public string? Fault() => IngressRules.FaultOf(this);
}

/// <summary>One port of an <see cref="IngressGateway"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressListener
{
    public int Port { get; init; }

    /// <summary><c>tcp</c>, <c>http</c>, <c>http2</c> or <c>grpc</c>.</summary>
    public string Protocol { get; init; } = "";

    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public IngressTls? Tls { get; init; }

    public IReadOnlyList<IngressService>? Services { get; init; }
}

/// <summary>A service behind an <see cref="IngressListener"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressService
{
    /// <summary><c>*</c> for all services with the listener's protocol.</summary>
    public string Name { get; init; } = "";

    /// <summary>The values of the header <c>Host</c> that lead to the service.</summary>
    public IReadOnlyList<string>? Hosts { get; init; }

    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public IngressServiceTls? Tls { get; init; }

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }

    [JsonField(OmitEmpty = true)]
    public uint MaxConnections { get; init; }

    [JsonField(OmitEmpty = true)]
    public uint MaxPendingRequests { get; init; }

    [JsonField(OmitEmpty = true)]
    public uint MaxConcurrentRequests { get; init; }

    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>Limits of a gateway's traffic to each service; 0 for the proxy's default.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressLimits
{
    public uint MaxConnections { get; init; }

    public uint MaxPendingRequests { get; init; }

    public uint MaxConcurrentRequests { get; init; }

    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }
}
