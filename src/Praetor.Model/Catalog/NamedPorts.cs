using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// The rules for the <c>Ports</c> of a service. As in Consul 1.22, a service with named ports has <c>Port</c> 0 in the
/// Raft log, in RPC and gRPC messages and in the agent's files, because Consul rejects a service that has both fields.
/// Code that needs the port of an instance must therefore read <c>EffectivePort</c> instead of <c>Port</c>.
/// </summary>
// The analyzer mistakes the two extension blocks for members whose names differ only in case.
#pragma warning disable CA1708
public static class NamedPorts
#pragma warning restore CA1708
{
    extension(NodeService service)
    {
        /// <summary>The instance's only port or its default port, or 0 if the instance has no port.</summary>
        public int EffectivePort => GetPort(service.Port, service.Ports);
    }

    extension(ServiceNode instance)
    {
        /// <summary>The instance's only port or its default port, or 0 if the instance has no port.</summary>
        public int EffectiveServicePort => GetPort(instance.ServicePort, instance.ServicePorts);
    }

    /// <summary>Returns the port if it is set, and otherwise the default port of the list, or 0.</summary>
    public static int GetPort(int port, IReadOnlyList<NamedPort>? ports) =>
        port != 0 ? port : ports?.FirstOrDefault(static it => it.Default)?.Port ?? 0;

    /// <summary>
    /// Returns the service as it is stored: without an empty list, and without a <c>Port</c> that repeats the default
    /// port. Any other <c>Port</c> stays, so that <see cref="Validate"/> can reject it.
    /// </summary>
    public static NodeService Normalize(NodeService service) =>
        service with
        {
            Port = service.Port == GetPort(0, service.Ports) ? 0 : service.Port,
            Ports = service.Ports is [] ? null : service.Ports,
        };

    /// <summary>Returns the service as an HTTP response shows it, with its default port in <c>Port</c>.</summary>
    public static NodeService ShowDefault(NodeService service) =>
        service.Port == service.EffectivePort ? service : service with { Port = service.EffectivePort };

    /// <inheritdoc cref="ShowDefault(NodeService)"/>
    public static CheckServiceNode ShowDefault(CheckServiceNode instance) =>
        instance.Service is { Ports: not null } service ? instance with { Service = ShowDefault(service) } : instance;

    /// <inheritdoc cref="ShowDefault(NodeService)"/>
    public static ServiceNode ShowDefault(ServiceNode instance) =>
        instance.ServicePorts is null ? instance : instance with { ServicePort = instance.EffectiveServicePort };

    /// <summary>Returns the error for invalid ports, or null.</summary>
    public static string? Validate(int port, IReadOnlyList<NamedPort>? ports)
    {
        if (ports is null or [])
        {
            return null;
        }

        if (ports.Any(static it => string.IsNullOrWhiteSpace(it.Name)))
        {
            return "Ports.Name cannot be empty";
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
