using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Extensions;

/// <summary>The arguments of <c>builtin/wasm</c>, which runs a WebAssembly plugin in the proxy.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmArguments : IExtensionArguments
{
    /// <summary><c>tcp</c> or <c>http</c>.</summary>
    public string Protocol { get; init; } = "";

    /// <summary>The default is <c>connect-proxy</c>.</summary>
    public string ProxyType { get; init; } = "";

    /// <summary><c>inbound</c> or <c>outbound</c>.</summary>
    public string ListenerType { get; init; } = "";

    public WasmPlugin PluginConfig { get; init; } = WasmPlugin.Empty;

    public string? Fault()
    {
        var (machine, remote) = (PluginConfig.VmConfig, PluginConfig.VmConfig.Code.Remote);
        var isLocal = machine.Code.Local.Filename.Length > 0;
        var server = remote.HttpUri;
        return EnvoyExtensionRules.FormatList(
            Protocol is "tcp" or "http"
                ? null
                : $"unsupported Protocol {GoQuote.Quote(Protocol)}, expected \"tcp\" or \"http\"",
            EnvoyExtensionRules.ValidateProxyType(ProxyType),
            EnvoyExtensionRules.ValidateListenerType(ListenerType),
            machine.Runtime is "" or "v8" or "wamr" or "wavm" or "wasmtime"
                ? null
                : $"unsupported runtime {GoQuote.Quote(machine.Runtime)}",
            isLocal == (server.Uri.Length > 0)
                ? "VmConfig.Code must provide exactly one of Local or Remote data source"
                : null,
            isLocal || server is { Service.Name: not "", Uri: not "" }
                ? null
                : "both Service and URI are required for Remote data sources",
            isLocal || remote.Sha256.Length > 0 ? null : "SHA256 checksum is required for Remote data sources",
            server.ValidateTimeout("HttpURI")
        );
    }
}

/// <summary>The settings of one plugin, with the names of Envoy's <c>PluginConfig</c>.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmPlugin
{
    public string Name { get; init; } = "";

    public string RootID { get; init; } = "";

    public string Configuration { get; init; } = "";

    public WasmMachine VmConfig { get; init; } = WasmMachine.Empty;

    public WasmCapabilities CapabilityRestrictionConfiguration { get; init; } = WasmCapabilities.Empty;
}

/// <summary>The calls that a plugin may make. An empty map allows all.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmCapabilities
{
    public IReadOnlyDictionary<string, object?>? AllowedCapabilities { get; init; }
}

/// <summary>The virtual machine that runs a plugin.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmMachine
{
    public string VmID { get; init; } = "";

    /// <summary>The default is <c>v8</c>.</summary>
    public string Runtime { get; init; } = "";

    public string Configuration { get; init; } = "";

    public WasmEnvironment EnvironmentVariables { get; init; } = WasmEnvironment.Empty;

    public WasmCode Code { get; init; } = WasmCode.Empty;
}

/// <summary>The variables that a plugin sees.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmEnvironment
{
    /// <summary>Names of variables of the proxy's process.</summary>
    public IReadOnlyList<string>? HostEnvKeys { get; init; }

    public IReadOnlyDictionary<string, string>? KeyValues { get; init; }
}

/// <summary>Where the proxy gets a plugin. Exactly one field is set.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmCode
{
    public WasmFile Local { get; init; } = WasmFile.Empty;

    public WasmDownload Remote { get; init; } = WasmDownload.Empty;
}

/// <summary>A plugin on the proxy's host.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmFile
{
    public string Filename { get; init; } = "";
}

/// <summary>A plugin that the proxy fetches from an upstream.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record WasmDownload
{
    /// <summary>Both its service and its URI are set. The default timeout is one second.</summary>
    [FieldName("HttpURI")]
    public ExtensionTarget HttpUri { get; init; } = ExtensionTarget.Empty;

    [FieldName("SHA256")]
    public string Sha256 { get; init; } = "";

    public ExtensionRetries RetryPolicy { get; init; } = ExtensionRetries.Empty;
}

/// <summary>How often the proxy retries a call that failed.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtensionRetries
{
    public int NumRetries { get; init; }

    public ExtensionBackoff RetryBackOff { get; init; } = ExtensionBackoff.Empty;
}

/// <summary>The first and the longest wait between two calls; null for the proxy's default.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record ExtensionBackoff
{
    public GoDuration? BaseInterval { get; init; }

    public GoDuration? MaxInterval { get; init; }
}
