using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Praetor.Model.Proxies;

/// <summary>
/// The Unix socket on which Envoy sends its metrics to its own listener for the telemetry collector. Bootstrap and xDS
/// must agree on it.
/// </summary>
public static class TelemetrySocket
{
    /// <summary>
    /// The proxy configuration keys for the socket's directory, in order of precedence. The second is the older name.
    /// </summary>
    private static readonly string[] Keys =
    [
        "envoy_telemetry_collector_bind_socket_dir",
        "envoy_hcp_metrics_bind_socket_dir",
    ];

    /// <summary>The directory of the socket; null if the proxy sends nothing to the collector.</summary>
    /// <param name="textOf">Returns the value of a key in the proxy's configuration, or an empty string.</param>
    public static string? GetDirectory(Func<string, string> textOf) =>
        Keys.Select(textOf).FirstOrDefault(static it => it.Length > 0);

    /// <summary>The name is a hash of namespace and ID, because the path of a socket must be short.</summary>
    public static string BuildPath(string directory, string proxyId)
    {
#pragma warning disable CA5350 // Consul's name for the file, which protects nothing.
        var hash = SHA1.HashData(Encoding.UTF8.GetBytes($"default_{proxyId}"));
#pragma warning restore CA5350
        return $"{directory.TrimEnd('/')}/{Base64Url.EncodeToString(hash)}.sock";
    }
}
