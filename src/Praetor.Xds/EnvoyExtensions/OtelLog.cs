using Envoy.Config.Accesslog.V3;
using Envoy.Config.Core.V3;
using Envoy.Extensions.AccessLoggers.OpenTelemetry.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Opentelemetry.Proto.Common.V1;
using Praetor.Model.Extensions;
using Praetor.Xds.Resources;
using KeyValue = Opentelemetry.Proto.Common.V1.KeyValue;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Adds the access log of <c>builtin/otel-access-logging</c>, in addition to the proxy's existing logs.
/// </summary>
internal static class OtelLog
{
    public static void Add(ResourceDraft draft, OtelLogArguments arguments)
    {
        var direction = arguments.ListenerType.Length > 0 ? arguments.ListenerType : TrafficKey.Inbound.Direction;
        var log = new Lazy<AccessLog>(() => BuildLog(draft, arguments.Config, direction));
        new ListenerChange(draft)
        {
            Http = manager => manager.AccessLog.Add(Charged()),
            Tcp = chain =>
            {
                foreach (
                    var filter in chain.Filters.Where(static it => it.TypedConfig?.Is(TcpProxy.Descriptor) == true)
                )
                {
                    var proxy = filter.TypedConfig.Unpack<TcpProxy>();
                    proxy.AccessLog.Add(Charged());
                    filter.TypedConfig = Basics.Pack(proxy);
                }
            },
        }.Apply(direction);

        AccessLog Charged()
        {
            draft.Budget.Charge(log.Value.CalculateSize());
            return log.Value;
        }
    }

    private static AccessLog BuildLog(ResourceDraft draft, OtelLogConfig config, string direction) =>
        new()
        {
            Name = "envoy.access_loggers.open_telemetry",
            TypedConfig = Basics.Pack(
                new OpenTelemetryAccessLogConfig
                {
                    CommonConfig = new()
                    {
                        LogName = config.LogName.Length > 0 ? config.LogName : direction,
                        GrpcService = CalledServers.Grpc(draft, config.GrpcService, "local_access_log"),
                        TransportApiVersion = ApiVersion.V3,
                        BufferFlushInterval = config.BufferFlushInterval.IfPositive(),
                        BufferSizeBytes = config.BufferSizeBytes,
                        FilterStateObjectsToLog = { config.FilterStateObjectsToLog ?? [] },
                        GrpcStreamRetryPolicy = CalledServers.BuildRetries(config.RetryPolicy),
                    },
                    Body =
                        config.Body.Length > 0
                            ? new AnyValue { StringValue = FormatOperators.Checked(config.Body) }
                            : null,
                    Attributes = BuildAttributes(config.Attributes, FormatOperators.Checked),
                    ResourceAttributes = BuildAttributes(config.ResourceAttributes, static it => it),
                }
            ),
        };

    private static KeyValueList? BuildAttributes(
        IReadOnlyDictionary<string, string>? attributes,
        Func<string, string> check
    ) =>
        attributes is not { Count: > 0 }
            ? null
            : new KeyValueList
            {
                Values =
                {
                    attributes
                        .OrderBy(static it => it.Key, StringComparer.Ordinal)
                        .Select(it => new KeyValue
                        {
                            Key = it.Key,
                            Value = new AnyValue { StringValue = check(it.Value) },
                        }),
                },
            };
}
