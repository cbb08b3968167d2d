using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The <c>proxy-defaults</c> config entry holds the defaults of all proxies. There is only one, named <c>global</c>.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ProxyDefaults : ConfigEntryRecord, IConfigEntryRecord<ProxyDefaults>
{
    /// <summary>The only name that such an entry can have.</summary>
    public const string Global = "global";

    /// <summary>The kind must be <c>proxy-defaults</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ProxyDefaults;

    /// <summary>The name must be <c>global</c>. The default is <c>global</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// Default values for the <c>Config</c> of every proxy. For example, the key <c>protocol</c> sets the default
    /// protocol of all services.
    /// </summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.Mode"/>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.TransparentProxy"/>
    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary>
    /// With <c>strict</c>, a proxy accepts only mutual TLS (mTLS). With <c>permissive</c>, a transparent proxy also
    /// accepts other traffic, to which no intentions apply. The <c>mesh</c> config entry must allow <c>permissive</c>.
    /// The default is <c>strict</c>.
    /// </summary>
    [FieldName("MutualTLSMode")]
    [JsonField(OmitEmpty = true)]
    public string MutualTlsMode { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.Expose"/>
    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.AccessLogs"/>
    public AccessLogsConfig AccessLogs { get; init; } = AccessLogsConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.EnvoyExtensions"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>The order of failover targets, for failovers that have no policy of their own.</summary>
    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? FailoverPolicy { get; init; }

    /// <inheritdoc cref="Routing.ServiceResolver.PrioritizeByLocality"/>
    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }

    /// <summary>A copy of the protocol in <see cref="Config"/>. Consul's servers read it from this field.</summary>
    [JsonField(Ignore = true)]
    public string Protocol { get; init; } = "";

    /// <inheritdoc/>
    public ProxyDefaults Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ProxyDefaults,
            Name = Name.Length == 0 ? Global : Name,
            Protocol = ProxyProtocol.ConvertToText(ProxySettings.Find(Config, "protocol")),
        };

    /// <inheritdoc/>
    public string? Fault()
    {
        if (Name != Global)
        {
            return $"invalid name ({GoQuote.Quote(Name)}), only {GoQuote.Quote(Global)} is supported";
        }

        return EntryRules.ValidateAccessLogs(AccessLogs)
            ?? EntryRules.ValidateMutualTls(MutualTlsMode)
            ?? EntryRules.ValidateMeta(Meta)
            ?? EntryRules.ValidateAll(EnvoyExtensionRules.Faults(EnvoyExtensions))
            ?? FailoverPolicy?.Fault()
            ?? PrioritizeByLocality?.Fault();
    }
}

/// <summary>In which order the targets of a failover are tried.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record FailoverPolicy
{
    /// <summary>
    /// With <c>sequential</c>, the proxy tries the targets in the listed order. With <c>order-by-locality</c>, the
    /// targets in the proxy's own region come first. The default is <c>sequential</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    /// <summary>The regions that <c>order-by-locality</c> prefers after the proxy's own region.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Regions { get; init; }

    internal string? Fault() =>
        Mode is "" or "sequential" or "order-by-locality"
            ? null
            : "Failover-policy mode must be one of '', 'sequential', or 'order-by-locality'";
}

/// <summary>Whether instances in the caller's own locality come first.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LocalityPriority
{
    /// <summary>
    /// With <c>failover</c>, a proxy prefers the instances in its own zone, and then the instances in its own region.
    /// With <c>none</c>, the proxy ignores locality. The default is <c>none</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    internal string? Fault() =>
        Mode is "" or "none" or "failover"
            ? null
            : "Prioritize-by-locality mode must be one of '', 'none', or 'failover'";
}
