using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>Selects the instances that match a URL, and their addresses.</summary>
/// <param name="schemes">The URL's schemes in the order of preference, such as those of <c>https+http</c>.</param>
/// <param name="tag">The tag that an instance must have, or null.</param>
internal sealed class EndpointSelection(IReadOnlyList<string> schemes, string? tag)
{
    private readonly IReadOnlyList<string> _schemes = schemes.Count > 0 ? schemes : ["https", "http"];

    /// <summary>Uses the first scheme that a healthy instance has. The result is sorted by address.</summary>
    public Destination[] Select(IReadOnlyList<ServiceEntry> instances)
    {
        var usable = instances.Where(it => IsHealthy(it) && HasTag(it) && IsReachable(it)).ToList();
        return _schemes
            .Select(scheme =>
                usable
                    .Select(it => ToDestination(it, scheme))
                    .OfType<Destination>()
                    .DistinctBy(it => it.Address)
                    .OrderBy(it => it.Address.AbsoluteUri, StringComparer.Ordinal)
                    .ToArray()
            )
            .FirstOrDefault(it => it.Length > 0, []);
    }

    /// <summary>Says why <see cref="Select"/> has found nothing, and what to do.</summary>
    public string ExplainEmpty(QueryResult<IReadOnlyList<ServiceEntry>> found)
    {
        const string Permissions = "service:read for the service and node:read for its nodes";
        var healthy = found.Value.Where(IsHealthy).ToList();
        if (found.IsFilteredByAcls)
        {
            return $"ACLs hide its instances. The ACL token needs {Permissions}.";
        }

        // The agent does not tell a request without a token that ACLs have filtered the response.
        if (found.Value.Count == 0)
        {
            return $"The catalog shows none. Check the name. With ACLs, also check that a token with {Permissions} is set.";
        }

        if (healthy.Count == 0)
        {
            return "All its instances are critical. Look at their health checks.";
        }

        if (!healthy.Any(HasTag))
        {
            return $"No healthy instance has the tag '{tag}'.";
        }

        return healthy.Where(HasTag).Any(IsReachable)
            ? $"No healthy instance has a port for {string.Join(" or ", _schemes)}. Check the URL's scheme."
            : "The addresses of its healthy instances are not valid, or are loopback addresses of another host.";
    }

    private static bool IsHealthy(ServiceEntry instance) => instance.Status != CheckStatus.Critical;

    private bool HasTag(ServiceEntry instance) =>
        tag is null || instance.Service.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase);

    private Destination? ToDestination(ServiceEntry instance, string scheme)
    {
        var port = FindPort(instance.Service, ToHttp(scheme));
        var weights = instance.Service.Weights;
        var weight = instance.Status == CheckStatus.Warning ? weights?.Warning : weights?.Passing;
        return
            port is > 0 and <= ushort.MaxValue
            && Uri.TryCreate($"{new UriBuilder(scheme, instance.Host, port)}", UriKind.Absolute, out var address)
            ? new(address, Math.Max(weight ?? 1, 0))
            : null;
    }

    private int FindPort(ServiceInstance service, string scheme)
    {
        if (ChooseScheme(service) == scheme)
        {
            return service.Port;
        }

        var other = service.Meta.GetValueOrDefault(OwnInstance.PortKey(scheme));
        return int.TryParse(other, CultureInfo.InvariantCulture, out var port) ? port : 0;
    }

    // An instance that names no scheme has the URL's last one, which is http for https+http.
    private string ChooseScheme(ServiceInstance service)
    {
        if (service.Meta.TryGetValue(OwnInstance.SchemeKey, out var scheme))
        {
            return scheme;
        }

        var isSecure = bool.TryParse(service.Meta.GetValueOrDefault(OwnInstance.SecureKey), out var secure) && secure;
        return isSecure ? "https" : ToHttp(_schemes[^1]);
    }

    private static string ToHttp(string scheme) =>
        scheme switch
        {
            "ws" => "http",
            "wss" => "https",
            _ => scheme,
        };

    // The loopback address of another host would lead to whatever has that port on this host.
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
