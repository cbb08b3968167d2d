using Envoy.Config.Accesslog.V3;
using Envoy.Config.Core.V3;
using Envoy.Extensions.AccessLoggers.File.V3;
using Envoy.Extensions.AccessLoggers.Stream.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Resources;

/// <summary>The sink and the format of a proxy's access logs, as a typed configuration.</summary>
internal sealed record AccessLogSink(AccessLogsConfig Logs) : Derived<Any>
{
    public override string Subject => "the access logs";

    public override long TextLength =>
        Logs.Type.Length + Logs.Path.Length + Logs.JsonFormat.Length + Logs.TextFormat.Length;

    public override bool IsCommon => true;

    /// <summary>
    /// Returns the access log for a filter's connections or requests. The result is empty if access logs are disabled
    /// or cannot be rendered.
    /// </summary>
    public static IEnumerable<AccessLog> ForFilter(RenderContext context, AccessLogsConfig logs) =>
        logs.Enabled && context.Read(new AccessLogSink(logs)) is { } sink
            ? [new AccessLog { Name = "Consul Listener Filter Log", TypedConfig = sink }]
            : [];

    /// <summary>The log of connections for which a listener has no filter.</summary>
    public static IEnumerable<AccessLog> ForListener(RenderContext context, AccessLogsConfig logs) =>
        logs is { Enabled: true, DisableListenerLogs: false } && context.Read(new AccessLogSink(logs)) is { } sink
            ?
            [
                new AccessLog
                {
                    Name = "Consul Listener Log",
                    Filter = new AccessLogFilter { ResponseFlagFilter = new() { Flags = { "NR" } } },
                    TypedConfig = sink,
                },
            ]
            : [];

    protected override Any? Render(RenderContext context) => Build(context.Budget);

    /// <exception cref="RenderException">Envoy would reject the sink or the format.</exception>
    public Any Build(RenderBudget budget)
    {
        SubstitutionFormatString format = Logs is { TextFormat.Length: > 0, JsonFormat.Length: 0 }
            ? new()
            {
                TextFormatSource = Basics.Inline(
                    FormatOperators.Checked(Logs.TextFormat.EndsWith('\n') ? Logs.TextFormat : Logs.TextFormat + "\n")
                ),
            }
            : new()
            {
                JsonFormat = FormatOperators.Checked(
                    EnvoyJson.ParseObject(Logs.JsonFormat.Length > 0 ? Logs.JsonFormat : AccessLogJson.DefaultFormat)
                ),
            };
        IMessage sink = Logs.Type switch
        {
            "" or "stdout" => new StdoutAccessLog { LogFormat = format },
            "stderr" => new StderrAccessLog { LogFormat = format },
            "file" => new FileAccessLog { Path = Logs.Path, LogFormat = format },
            _ => throw new RenderException("the type must be stdout, stderr or file"),
        };
        budget.Charge(sink.CalculateSize());
        return Basics.Pack(sink);
    }
}
