using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>The entry <c>proxy-defaults</c>: what applies to all proxies. There is one, named <c>global</c>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ProxyDefaults : ConfigEntryRecord, IConfigEntryRecord<ProxyDefaults>
{
    /// <summary>The only name that such an entry can have.</summary>
    public const string Global = "global";

    public string Kind { get; init; } = ConfigEntryKinds.ProxyDefaults;

    public string Name { get; init; } = "";

    /// <summary>Settings for the proxy itself, such as Envoy.</summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <summary><c>transparent</c>, <c>direct</c> or empty for the default.</summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary><c>strict</c>, <c>permissive</c> or empty for the default.</summary>
    [FieldName("MutualTLSMode")]
    [JsonField(OmitEmpty = true)]
    public string MutualTlsMode { get; init; } = "";

    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    public AccessLogsConfig AccessLogs { get; init; } = AccessLogsConfig.Empty;

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    [JsonField(OmitEmpty = true)]
    public FailoverPolicy? FailoverPolicy { get; init; }

    [JsonField(OmitEmpty = true)]
    public LocalityPriority? PrioritizeByLocality { get; init; }

    /// <summary>The protocol that <see cref="Config"/> names, for the servers of Consul, which look for it here.</summary>
    [JsonField(Ignore = true)]
    public string Protocol { get; init; } = "";

    /// <inheritdoc/>
    public ProxyDefaults Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ProxyDefaults,
            Name = Name.Length == 0 ? Global : Name,
            Protocol = ProxyProtocol.TextOf(ProxySettings.Find(Config, "protocol")),
        };

    /// <inheritdoc/>
    public string? Fault()
    {
        if (Name != Global)
        {
            return $"invalid name ({GoQuote.Quote(Name)}), only {GoQuote.Quote(Global)} is supported";
        }

        return EntryRules.FaultOfAccessLogs(AccessLogs)
            ?? EntryRules.FaultOfMutualTls(MutualTlsMode)
            ?? EntryRules.FaultOfMeta(Meta)
            ?? EntryRules.FaultOfAll(EnvoyExtensionRules.Faults(EnvoyExtensions))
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
    /// <summary><c>sequential</c>, <c>order-by-locality</c> or empty for the default.</summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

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
    /// <summary><c>none</c>, <c>failover</c> or empty for the default.</summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    internal string? Fault() =>
        Mode is "" or "none" or "failover"
            ? null
            : "Prioritize-by-locality mode must be one of '', 'none', or 'failover'";
}
