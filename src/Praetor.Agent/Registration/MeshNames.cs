using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Registration;

/// <summary>
/// Warns of service names that the built-in proxy cannot call. Consul and Envoy accept them, so the registration is not
/// rejected.
/// </summary>
internal static partial class MeshNames
{
    // The name is a label of the SNI, and .NET's TLS has the limit of DNS (RFC 1035, section 2.3.4).
    private const int LabelBytesMax = 63;

    /// <summary>Logs the first such name among the destination and the upstreams of a proxy.</summary>
    public static void Warn(ILogger logger, NodeService service)
    {
        var names = (service.Proxy.Upstreams ?? [])
            .Select(static it => it.DestinationName)
            .Prepend(service.Proxy.DestinationServiceName);
        if (names.FirstOrDefault(IsTooLong) is { } name)
        {
            LogTooLong(logger, name, service.ID, LabelBytesMax);
        }
    }

    private static bool IsTooLong(string name) =>
        name.Split('.').Any(static label => Encoding.UTF8.GetByteCount(label) > LabelBytesMax);

    [LoggerMessage(
        LogLevel.Warning,
        "The built-in proxy cannot call this service, because its name is too long. Shorten the name, "
            + "or use Envoy: name={Name} proxy={Proxy} bytes_max={BytesMax}"
    )]
    private static partial void LogTooLong(ILogger logger, string name, string proxy, int bytesMax);
}
