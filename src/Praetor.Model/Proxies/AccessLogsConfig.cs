using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>What a proxy logs.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record AccessLogsConfig
{
    /// <summary>Whether the proxy writes access logs.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Enabled { get; init; }

    /// <summary>Whether the log omits connections that match none of a listener's filter chains.</summary>
    [JsonField(OmitEmpty = true)]
    public bool DisableListenerLogs { get; init; }

    /// <summary>
    /// The destination of the log, which is <c>stdout</c>, <c>stderr</c> or <c>file</c>. The default is <c>stdout</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Type { get; init; } = "";

    /// <summary>The path of the log file. Set a path if and only if <c>Type</c> is <c>file</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Path { get; init; } = "";

    /// <summary>
    /// The format of a log line, as a JSON object with Envoy's operators such as <c>%START_TIME%</c>. You cannot also
    /// set <c>TextFormat</c>.
    /// </summary>
    [FieldName("JSONFormat")]
    [JsonField(OmitEmpty = true)]
    public string JsonFormat { get; init; } = "";

    /// <summary>The format of a log line, as text with Envoy's operators.</summary>
    [JsonField(OmitEmpty = true)]
    public string TextFormat { get; init; } = "";
}
