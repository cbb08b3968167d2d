using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>A path that is reachable without the mesh.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true)]
[FilterRecord]
[ShapedRecord]
public sealed partial record ExposePath
{
    /// <summary>The port on which the proxy accepts requests for the path.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["listener_port"])]
    public int ListenerPort { get; init; }

    /// <summary>The HTTP path to expose, such as <c>/metrics</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Path { get; init; } = "";

    /// <summary>The port on which the application serves the path.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_path_port"])]
    public int LocalPathPort { get; init; }

    /// <summary>The protocol of the path, which is <c>http</c> or <c>http2</c>. The default is <c>http</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    /// <summary>Whether the agent derived the path from a health check. Do not set this field.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["parsed_from_check"])]
    [FilterField(Ignore = true)]
    public bool ParsedFromCheck { get; init; }
}
