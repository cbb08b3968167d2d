using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of <c>builtin/otel-access-logging</c>, which sends access logs to a collector of OpenTelemetry.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record OtelLogArguments : IExtensionArguments
{
    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c> (the default) or <c>outbound</c>.</summary>
    public string ListenerType { get; init; } = "";

    public OtelLogConfig Config { get; init; } = OtelLogConfig.Empty;

    public string? Fault() =>
        EnvoyExtensionRules.FormatList(
            EnvoyExtensionRules.ValidateProxyType(ProxyType),
            ListenerType.Length == 0 ? null : EnvoyExtensionRules.ValidateListenerType(ListenerType),
            Config.GrpcService.Fault(),
            EnvoyExtensionRules.ValidateFormats("Body", [Config.Body]),
            EnvoyExtensionRules.ValidateFormats("Attributes", Config.Attributes?.Values)
        );
}

/// <summary>The settings of Envoy's access log <c>open_telemetry</c>.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record OtelLogConfig
{
    /// <summary>The default is the listener type.</summary>
    public string LogName { get; init; } = "";

    public ExtensionGrpcService GrpcService { get; init; } = ExtensionGrpcService.Empty;

    /// <summary>Zero for the proxy's default.</summary>
    public GoDuration BufferFlushInterval { get; init; }

    public uint? BufferSizeBytes { get; init; }

    public IReadOnlyList<string>? FilterStateObjectsToLog { get; init; }

    public ExtensionRetries RetryPolicy { get; init; } = ExtensionRetries.Empty;

    /// <summary>The text of a record, in Envoy's format of access logs.</summary>
    public string Body { get; init; } = "";

    /// <summary>The values are in that format too.</summary>
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    /// <summary>Plain texts that describe the proxy.</summary>
    public IReadOnlyDictionary<string, string>? ResourceAttributes { get; init; }
}
