using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>Which instances answer a query, and at which addresses.</summary>
internal static class EndpointSelection
{
    /// <summary>
    /// Takes the first of the query's schemes that a healthy instance has. One that names no scheme has the last:
    /// <c>http</c> of <c>https+http</c>.
    /// </summary>
    public static Uri[] Select(IReadOnlyList<ServiceEntry> instances, ServiceEndpointQuery query)
    {
        var schemes = query.IncludedSchemes.Count > 0 ? query.IncludedSchemes : ["https", "http"];
        var usable = instances
            .Where(it => it.Status != CheckStatus.Critical && IsReachable(it))
            .Where(it =>
                query.EndpointName is not { Length: > 0 } tag
                || it.Service.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase)
            )
            .ToList();
        return schemes
            .Select(scheme => usable.Select(it => AddressOf(it, scheme, schemes[^1])).OfType<Uri>().ToArray())
            .FirstOrDefault(it => it.Length > 0, []);
    }

    private static Uri? AddressOf(ServiceEntry instance, string scheme, string defaultScheme)
    {
        var meta = instance.Service.Meta;
        var port =
            meta.GetValueOrDefault(OwnInstance.SchemeKey, defaultScheme) == scheme ? instance.Service.Port
            : int.TryParse(
                meta.GetValueOrDefault(OwnInstance.PortKey(scheme)),
                CultureInfo.InvariantCulture,
                out var other
            )
                ? other
            : 0;
        return
            port is > 0 and <= ushort.MaxValue
            && Uri.TryCreate($"{new UriBuilder(scheme, instance.Host, port)}", UriKind.Absolute, out var address)
            ? address
            : null;
    }

    // The loopback address of another machine would lead to whatever has that port on this one.
    private static bool IsReachable(ServiceEntry instance) =>
        Ascii.IsValid(instance.Host)
        && Uri.CheckHostName(instance.Host) != UriHostNameType.Unknown
        && (!IsLoopback(instance.Host) || IsOnThisMachine(instance));

    private static bool IsOnThisMachine(ServiceEntry instance) =>
        instance.Service.Meta.TryGetValue(OwnInstance.MachineKey, out var machine)
            ? machine == Environment.MachineName
            : IsLoopback(instance.Node.Address)
                || NetworkInterface
                    .GetAllNetworkInterfaces()
                    .SelectMany(it => it.GetIPProperties().UnicastAddresses)
                    .Any(it => $"{it.Address}" == instance.Node.Address);

    private static bool IsLoopback(string host) =>
        IPAddress.TryParse(host, out var address)
            ? IPAddress.IsLoopback(address)
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
}
