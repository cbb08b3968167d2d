using System.Text.RegularExpressions;

namespace Praetor.Model.Proxies;

/// <summary>
/// Restricts header values and access log formats to the Envoy command operators that describe traffic. Other operators
/// can read Envoy's environment or files, and a service's own ACL token is enough to set these values.
/// </summary>
public static partial class EnvoyFormats
{
    public static bool DescribesOnlyTraffic(string format) => TrafficFormat().IsMatch(format);

    /// <summary>
    /// Returns the format unchanged if it describes only the traffic. Otherwise escapes it, so that Envoy outputs it
    /// literally.
    /// </summary>
    public static string Confined(string format) =>
        DescribesOnlyTraffic(format) ? format : format.Replace("%", "%%", StringComparison.Ordinal);

    /// <summary>
    /// See https://www.envoyproxy.io/docs/envoy/latest/configuration/observability/access_log/usage. The groups are
    /// atomic, so matching takes linear time.
    /// </summary>
    [GeneratedRegex(
        @"^(?>(?:[^%]+|%%|%(?:DOWNSTREAM_|UPSTREAM_|CONNECTION_|BYTES_|GRPC_|REQ|RESP|TRAILER|DURATION|START_TIME|PROTOCOL|ROUTE_NAME|DYNAMIC_METADATA|HOSTNAME|STREAM_ID|TRACE_ID)(?>[A-Z0-9_]*)(?:\((?>[-A-Za-z0-9_:?.%/ ]*)\))?(?::(?>[0-9]+))?%)*)\z"
    )]
    private static partial Regex TrafficFormat();
}
