using System.Text.Json;
using System.Text.Json.Nodes;
using Envoy.Config.Accesslog.V3;
using Envoy.Extensions.AccessLoggers.File.V3;
using Envoy.Extensions.AccessLoggers.Stream.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Reporting;

/// <summary>The filter, the line format and the sink of one access log. Immutable.</summary>
internal sealed class AccessLogFormat
{
    private const string DefaultText =
        "[%START_TIME%] \"%REQ(:METHOD)% %REQ(:PATH)% %PROTOCOL%\" %RESPONSE_CODE% %RESPONSE_FLAGS% %BYTES_RECEIVED% %BYTES_SENT% %DURATION% \"%UPSTREAM_HOST%\"\n";

    private static readonly JsonSerializerOptions Readable = new()
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly Func<Traffic, string> _lineOf;
    private readonly string[]? _flags;

    private AccessLogFormat(AccessLog log)
    {
        (Sink, var format) = ResourceReader.Unpack(log.TypedConfig) switch
        {
            FileAccessLog file => (file.Path, file.LogFormat),
            StdoutAccessLog output => (AccessLogWriter.StandardOutput, output.LogFormat),
            StderrAccessLog error => (AccessLogWriter.StandardError, error.LogFormat),
            var other => throw RejectedResourceException.Unsupported($"{other.Descriptor.Name} as an access log"),
        };
        _flags = log.Filter?.ResponseFlagFilter?.Flags.ToArray();
        if (format?.JsonFormat is { } json)
        {
            var objectOf = CompileNode(Value.ForStruct(json));
            _lineOf = traffic => objectOf(traffic)?.ToJsonString(Readable) + "\n";
            return;
        }

        var text = new TrafficFormat(
            format is { HasTextFormat: true } ? format.TextFormat
            : format?.TextFormatSource is { } source ? EnvoyValues.ReadText(source)
            : DefaultText
        );
        _lineOf = traffic => text.Format(traffic, missing: "-");
    }

    /// <summary>The path of a file, or one of the two streams that <see cref="AccessLogWriter"/> names.</summary>
    public string Sink { get; }

    /// <exception cref="RejectedResourceException">A log has an unsupported type.</exception>
    public static IReadOnlyList<AccessLogFormat> CompileAll(IEnumerable<AccessLog> logs) =>
        [.. logs.Select(static it => new AccessLogFormat(it))];

    /// <summary>
    /// Formats the log line, including its line ending. Returns null if the filter excludes the traffic.
    /// </summary>
    public string? FormatLine(Traffic traffic) =>
        _flags is null
        || (traffic.Failure is { Flag: { Length: > 0 } flag } && (_flags.Length == 0 || _flags.Contains(flag)))
            ? _lineOf(traffic)
            : null;

    private static Func<Traffic, JsonNode?> CompileNode(Value format)
    {
        switch (format.KindCase)
        {
            case Value.KindOneofCase.StructValue:
                var members = format
                    .StructValue.Fields.OrderBy(static it => it.Key, StringComparer.Ordinal)
                    .Select(static it => (it.Key, Evaluate: CompileNode(it.Value)))
                    .ToList();
                return traffic => new JsonObject(
                    members.Select(it => KeyValuePair.Create(it.Key, it.Evaluate(traffic)))
                );
            case Value.KindOneofCase.ListValue:
                var items = format.ListValue.Values.Select(CompileNode).ToList();
                return traffic => new JsonArray([.. items.Select(it => it(traffic))]);
            case Value.KindOneofCase.StringValue:
                var text = new TrafficFormat(format.StringValue);
                return traffic =>
                    text.FormatTyped(traffic) is var value && value is long number
                        ? number
                        : (JsonNode?)(value as string);
            case Value.KindOneofCase.NumberValue when double.IsFinite(format.NumberValue):
                return _ => format.NumberValue;
            case Value.KindOneofCase.BoolValue:
                return _ => format.BoolValue;
            default:
                return static _ => null;
        }
    }
}
