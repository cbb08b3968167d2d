using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Model.Proxies;

/// <summary>
/// A proxy's access log as Envoy's message <c>AccessLog</c> in JSON, for the admin interface in a bootstrap.
/// </summary>
public static class AccessLogJson
{
    private const string TypePrefix = "type.googleapis.com/envoy.extensions.access_loggers.";

    /// <summary>Consul's default format of a log line.</summary>
    public const string DefaultFormat = """
        {
          "start_time": "%START_TIME%",
          "route_name": "%ROUTE_NAME%",
          "method": "%REQ(:METHOD)%",
          "path": "%REQ(X-ENVOY-ORIGINAL-PATH?:PATH)%",
          "protocol": "%PROTOCOL%",
          "response_code": "%RESPONSE_CODE%",
          "response_flags": "%RESPONSE_FLAGS%",
          "response_code_details": "%RESPONSE_CODE_DETAILS%",
          "connection_termination_details": "%CONNECTION_TERMINATION_DETAILS%",
          "bytes_received": "%BYTES_RECEIVED%",
          "bytes_sent": "%BYTES_SENT%",
          "duration": "%DURATION%",
          "upstream_service_time": "%RESP(X-ENVOY-UPSTREAM-SERVICE-TIME)%",
          "x_forwarded_for": "%REQ(X-FORWARDED-FOR)%",
          "user_agent": "%REQ(USER-AGENT)%",
          "request_id": "%REQ(X-REQUEST-ID)%",
          "authority": "%REQ(:AUTHORITY)%",
          "upstream_host": "%UPSTREAM_HOST%",
          "upstream_cluster": "%UPSTREAM_CLUSTER%",
          "upstream_local_address": "%UPSTREAM_LOCAL_ADDRESS%",
          "downstream_local_address": "%DOWNSTREAM_LOCAL_ADDRESS%",
          "downstream_remote_address": "%DOWNSTREAM_REMOTE_ADDRESS%",
          "requested_server_name": "%REQUESTED_SERVER_NAME%",
          "upstream_transport_failure_reason": "%UPSTREAM_TRANSPORT_FAILURE_REASON%"
        }
        """;

    /// <summary>Builds the access log's configuration. Returns null if access logs are disabled.</summary>
    /// <exception cref="JsonException">The format is not a JSON object.</exception>
    public static JsonObject? Build(AccessLogsConfig? logs)
    {
        if (logs is not { Enabled: true })
        {
            return null;
        }

        var sink = logs.Type switch
        {
            "file" => new JsonObject { ["@type"] = TypePrefix + "file.v3.FileAccessLog", ["path"] = logs.Path },
            "stderr" => new JsonObject { ["@type"] = TypePrefix + "stream.v3.StderrAccessLog" },
            _ => new JsonObject { ["@type"] = TypePrefix + "stream.v3.StdoutAccessLog" },
        };
        sink["logFormat"] = BuildFormat(logs);
        return new JsonObject { ["name"] = "Consul Listener Filter Log", ["typedConfig"] = sink };
    }

    private static JsonObject BuildFormat(AccessLogsConfig logs)
    {
        if (logs is { TextFormat.Length: > 0, JsonFormat.Length: 0 })
        {
            var line = logs.TextFormat.EndsWith('\n') ? logs.TextFormat : logs.TextFormat + "\n";
            return new JsonObject { ["textFormatSource"] = new JsonObject { ["inlineString"] = line } };
        }

        return new JsonObject
        {
            ["jsonFormat"] = UserJson.ParseObject(logs.JsonFormat.Length > 0 ? logs.JsonFormat : DefaultFormat),
        };
    }
}
