using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>Links a gateway to a service, and holds the settings of that link.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record GatewayService : IRaftIndexed
{
    /// <summary>The gateway that serves the service.</summary>
    public ServiceName Gateway { get; init; } = ServiceName.Empty;

    /// <summary>The service that is linked to the gateway.</summary>
    public ServiceName Service { get; init; } = ServiceName.Empty;

    /// <summary>The kind of the gateway, for example <c>ingress-gateway</c> or <c>terminating-gateway</c>.</summary>
    public string GatewayKind { get; init; } = "";

    /// <summary>The port of the gateway's listener for the service.</summary>
    [JsonField(OmitEmpty = true)]
    public int Port { get; init; }

    /// <summary>The protocol of the gateway's listener for the service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    /// <summary>The host names under which the gateway serves the service.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Hosts { get; init; }

    /// <inheritdoc cref="ConfigEntries.Gateways.LinkedService.CAFile"/>
    [JsonField(OmitEmpty = true)]
    public string CAFile { get; init; } = "";

    /// <inheritdoc cref="ConfigEntries.Gateways.LinkedService.CertFile"/>
    [JsonField(OmitEmpty = true)]
    public string CertFile { get; init; } = "";

    /// <inheritdoc cref="ConfigEntries.Gateways.LinkedService.KeyFile"/>
    [JsonField(OmitEmpty = true)]
    public string KeyFile { get; init; } = "";

    /// <inheritdoc cref="ConfigEntries.Gateways.LinkedService.Sni"/>
    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public string Sni { get; init; } = "";

    /// <summary>
    /// True if a terminating gateway replaces the <c>Host</c> header for an instance whose address is a DNS name. The
    /// HTTP API omits the field if the config entry sets <c>DisableAutoHostRewrite</c>.
    /// </summary>
    /// <remarks>In an RPC reply, null means true, because Consul 1.16 lacks the field.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool? AutoHostRewrite { get; init; }

    /// <summary>Whether the link comes from the service name <c>*</c> in the gateway's config entry.</summary>
    [JsonField(OmitEmpty = true)]
    public bool FromWildcard { get; init; }

    /// <summary>
    /// Whether the link leads to a registered <c>service</c> or to a <c>destination</c> from <c>service-defaults</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceKind { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
