using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>
/// The flags of <c>connect proxy -service NAME</c>, which describe a sidecar in place of a registration.
/// </summary>
public sealed class UnregisteredProxy(GoFlagSet flags)
{
    private readonly GoFlag<IReadOnlyList<string>> _upstreams = flags.AddList(
        "upstream",
        "An upstream service and the local port for it, as `name:port` or name:address:port. Write "
            + "name.query for a prepared query. Requires -service. May be repeated."
    );
    private readonly GoFlag<string> _listen = flags.AddString(
        "listen",
        "",
        "The `address` and port on which the proxy accepts connections from the mesh. Requires -service and "
            + "-service-addr."
    );
    private readonly GoFlag<string> _application = flags.AddString(
        "service-addr",
        "",
        "The `address` and port of the local application. Requires -listen."
    );
    private readonly GoFlag<string> _suffix = flags.AddString(
        "register-id",
        "",
        "A suffix for the proxy's service ID, to distinguish several proxies of one service. Use it with "
            + "-service and -register."
    );

    /// <summary>The lines that Consul prints at the start for such a sidecar; none if no service is named.</summary>
    public static string FormatBanner(string service) =>
        service.Length == 0 ? "" : $"    Configuration mode: Flags\n               Service: {service}\n";

    /// <summary>The sidecar of a service; null if none is named.</summary>
    /// <param name="service">Empty if the command line names a registered proxy.</param>
    /// <param name="registers">The value of <c>-register</c>.</param>
    /// <exception cref="CommandException">A flag is malformed, or does not fit the others.</exception>
    public async Task<AgentService?> BuildAsync(string service, bool registers, CancellationToken cancellationToken)
    {
        if (Validate(service, registers) is { } fault)
        {
            throw new CommandException(fault);
        }

        var listen = _listen.Value.Length > 0 ? ParseAddress(_listen.Value, "-listen") : null;
        if (listen is { Host.Length: > 0 })
        {
            listen = await listen.ResolveAsync("-listen", cancellationToken);
        }

        var application = listen is null ? null : ParseAddress(_application.Value, "-service-addr");
        return service.Length == 0
            ? null
            : new AgentService
            {
                Kind = ServiceKinds.ConnectProxy,
                ID = _suffix.Value.Length > 0 ? $"{service}-proxy-{_suffix.Value}" : $"{service}-proxy",
                Service = $"{service}-proxy",
                Address = listen?.Host ?? "",
                Port = listen?.Port ?? 0,
                Proxy = new AgentServiceProxy
                {
                    DestinationServiceName = service,
                    LocalServiceAddress = application?.Host ?? "",
                    LocalServicePort = application?.Port ?? 0,
                    Upstreams = [.. _upstreams.Value.Select(ParseUpstream)],
                },
            };
    }

    private string? Validate(string service, bool registers)
    {
        if (service.Length == 0)
        {
            return _upstreams.Value.Count + _listen.Value.Length + _application.Value.Length + _suffix.Value.Length > 0
                ? "-upstream, -listen, -service-addr and -register-id need -service, and cannot be used with -sidecar-for, -proxy-id or -gateway"
                : null;
        }

        if (_listen.Value.Length > 0 != _application.Value.Length > 0)
        {
            return "-listen and -service-addr must be given together";
        }

        if (registers && _listen.Value.Length == 0)
        {
            return "-register needs -listen and -service-addr";
        }

        if (_listen.Value.Length + _upstreams.Value.Count == 0)
        {
            return "-service needs -upstream or -listen";
        }

        return null;
    }

    private static HostAndPort ParseAddress(string text, string flag) =>
        text.Contains(':', StringComparison.Ordinal)
            ? HostAndPort.Require(text, flag)
            : throw new CommandException($"address {text}: missing port in address");

    private static AgentUpstream ParseUpstream(string text)
    {
        if (
            text.Split(':', 2) is not [{ Length: > 0 } name, var place]
            || (HostAndPort.Parse(place) ?? HostAndPort.Parse($":{place}")) is not { Port: > 0 } address
        )
        {
            throw new CommandException(
                $"Invalid -upstream {GoQuote.Quote(text)}: expected name:port or name:address:port"
            );
        }

        var isQuery = name.EndsWith(".query", StringComparison.Ordinal);
        return new AgentUpstream
        {
            DestinationType = isQuery ? "prepared_query" : "service",
            DestinationName =
                isQuery || name.EndsWith(".service", StringComparison.Ordinal) ? name[..name.LastIndexOf('.')] : name,
            LocalBindAddress = address.Host is "localhost" ? HostAndPort.Loopback : address.Host,
            LocalBindPort = address.Port,
        };
    }
}
