using System.Text.RegularExpressions;

namespace Praetor.Model.Proxies;

/// <summary>
/// Envoy replaces operators in the values of headers and logs, and some of them read its environment or its files. A
/// service's own token can write these values, so they may have only the operators that describe the traffic.
/// </summary>
public static partial class EnvoyFormats
{
    public static bool DescribesOnlyTraffic(string format) => TrafficFormat().IsMatch(format);

    /// <summary>
    /// The format itself if it describes only the traffic; otherwise one from which Envoy gives the text as it was
    /// written.
    /// </summary>
    public static string Confined(string format) =>
        DescribesOnlyTraffic(format) ? format : format.Replace("%", "%%", StringComparison.Ordinal);

    /// <summary>
    /// See https://www.envoyproxy.io/docs/envoy/latest/configuration/observability/access_log/usage. No group gives
    /// back what it has matched, so the time is linear.
    /// </summary>
    [GeneratedRegex(
        @"^(?>(?:[^%]+|%%|%(?:DOWNSTREAM_|UPSTREAM_|CONNECTION_|BYTES_|GRPC_|REQ|RESP|TRAILER|DURATION|START_TIME|PROTOCOL|ROUTE_NAME|DYNAMIC_METADATA|HOSTNAME|STREAM_ID|TRACE_ID)(?>[A-Z0-9_]*)(?:\((?>[-A-Za-z0-9_:?.%/ ]*)\))?(?::(?>[0-9]+))?%)*)\z"
    )]
    private static partial Regex TrafficFormat();
}
