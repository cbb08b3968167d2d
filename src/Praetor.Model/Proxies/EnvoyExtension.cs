using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>A change to the generated Envoy configuration.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EnvoyExtension
{
    /// <summary>
    /// The name of the extension, for example <c>builtin/lua</c> or <c>builtin/ext-authz</c>. This field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>Whether the proxy gets no configuration if the extension cannot be applied.</summary>
    public bool Required { get; init; }

    /// <summary>The settings of the extension. The keys depend on the extension.</summary>
    public IReadOnlyDictionary<string, object?>? Arguments { get; init; }

    /// <summary>
    /// Applies the extension only if the Consul version that the agent reports meets this constraint, for example
    /// <c>&gt;= 1.16.0</c>.
    /// </summary>
    public string ConsulVersion { get; init; } = "";

    /// <summary>
    /// Applies the extension only if Envoy's version meets this constraint, for example <c>&gt;= 1.26.0</c>.
    /// </summary>
    public string EnvoyVersion { get; init; } = "";
}
