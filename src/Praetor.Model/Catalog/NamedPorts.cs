using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// The rules for the <c>Ports</c> of a service. The default port is stored in <c>Port</c> too, so that DNS, proxies,
/// templates and older clients need not know about the list.
/// </summary>
public static class NamedPorts
{
    /// <summary>Returns the port if it is set, and otherwise the default port of the list, or 0.</summary>
    public static int GetPort(int port, IReadOnlyList<NamedPort>? ports) =>
        port != 0 ? port : ports?.FirstOrDefault(static it => it.Default)?.Port ?? 0;

    /// <summary>Returns the service as it is stored: with its default port, and without an empty list.</summary>
    public static NodeService Normalize(NodeService service) =>
        service with
        {
            Port = GetPort(service.Port, service.Ports),
            Ports = service.Ports is [] ? null : service.Ports,
        };

    /// <summary>Returns the error for invalid ports, or null.</summary>
    public static string? Validate(int port, IReadOnlyList<NamedPort>? ports)
    {
        if (ports is null or [])
        {
            return null;
        }

        if (ports.FirstOrDefault(static it => it.Port is < 1 or > ushort.MaxValue) is { } invalid)
        {
            return $"the port {GoQuote.Quote(invalid.Name)} in Ports must be between 1 and 65535";
        }

        var names = new HashSet<string>(NameCase.Comparer);
        if (ports.FirstOrDefault(it => !names.Add(it.Name)) is { } repeated)
        {
            return $"Ports contains the name {GoQuote.Quote(repeated.Name)} more than once";
        }

        if (ports.Count(static it => it.Default) != 1)
        {
            return "exactly one port in Ports must have Default set to true";
        }

        // A client that writes back what it has read sends both fields.
        return port == 0 || port == GetPort(0, ports)
            ? null
            : "Port differs from the default port in Ports. Omit Port when you set Ports";
    }
}
