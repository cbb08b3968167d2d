using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Mesh.Gateways;

/// <summary>
/// Whether one route is valid, and to which listeners of its gateways it binds. The conditions have Consul's texts.
/// </summary>
internal sealed class RouteBinding
{
    private readonly EntrySet _entries;
    private readonly HttpRoute? _http;
    private readonly EntryCondition _accepted;

    /// <param name="entries">All entries of the datacenter.</param>
    /// <param name="entry">An HTTP route or a TCP route.</param>
    /// <param name="chainOf">Returns the protocol of a service's chain, or its compile error.</param>
    public RouteBinding(EntrySet entries, ConfigEntry entry, Func<string, (string Protocol, string? Fault)> chainOf)
    {
        (_entries, Entry) = (entries, entry);
        _http = entry.Kind == ConfigEntryKinds.HttpRoute ? entry.As<HttpRoute>() : null;
        Route = (IGatewayRoute?)_http ?? entry.As<TcpRoute>();
        Reference = new EntryReference { Kind = entry.Kind, Name = Route.Name };

        // An error in any service rejects the route. Consul 1.16 considers only the last service, so its gateway can
        // get a chain that it cannot serve.
        var fault = Route
            .ServiceNames()
            .Select(service => ValidateService(service, chainOf(service)))
            .FirstOrDefault(static it => it is not null);
        _accepted = DecideAcceptance(Route, fault);
    }

    public ConfigEntry Entry { get; }

    public IGatewayRoute Route { get; }

    /// <summary>How a bound gateway names the route.</summary>
    public EntryReference Reference { get; }

    private string Protocol => _http is null ? Protocols.Tcp : "http";

    /// <summary>Returns the first required JWT provider that has no config entry, or null.</summary>
    public static string? FindMissingProvider(EntrySet entries, IEnumerable<JwtRequirement?> requirements) =>
        requirements
            .SelectMany(static it => it?.Providers ?? [])
            .Select(static it => it.Name)
            .FirstOrDefault(name => entries.Find(ConfigEntryKinds.JwtProvider, name) is null);

    /// <summary>Adds the route to the listeners that accept it, and returns its conditions.</summary>
    public List<EntryCondition> BindTo(IReadOnlyDictionary<string, GatewayBinding> gateways) =>
        [
            _accepted,
            .. (Route.Parents ?? []).Select(parent =>
                BindTo(gateways.GetValueOrDefault(parent.Name), parent.SectionName) with
                {
                    Resource = parent,
                }
            ),
        ];

    private EntryCondition BindTo(GatewayBinding? gateway, string section)
    {
        if (gateway is null)
        {
            return Conditions.False(Conditions.Bound, ("GatewayNotFound", "gateway was not found"));
        }

        if (FindMissingProvider(_entries, _http?.AllFilters().Select(static it => it.Jwt) ?? []) is { } provider)
        {
            return Conditions.False(
                Conditions.Bound,
                ("JWTProvidersNotFound", $"JWT provider {GoQuote.Quote(provider)} not found")
            );
        }

        var (faults, isBound) = (new List<string>(), false);
        foreach (
            var listener in (gateway.Gateway.Listeners ?? []).Where(it => section.Length == 0 || it.Name == section)
        )
        {
            if (Validate(gateway, listener, isNamed: section.Length > 0) is { } fault)
            {
                faults.Add(fault);
            }
            else if (listener.Protocol == Protocol)
            {
                gateway.Add(listener, this);
                isBound = true;
            }
        }

        return faults.Count == 0 && isBound
            ? Conditions.True(Conditions.Bound, ("Bound", "successfully bound route"))
            : Conditions.False(
                Conditions.Bound,
                (
                    "FailedToBind",
                    faults.LastOrDefault(
                        $"failed to bind route {Route.Name} to gateway {gateway.Gateway.Name} with listener '{section}'"
                    )
                )
            );
    }

    private string? ValidateService(string service, (string Protocol, string? Fault) chain)
    {
        // A chain treats service-defaults without a protocol as TCP, but the service's sidecar inherits the protocol.
        var inherits = chain.Protocol == Protocols.Tcp && _entries.FindDefaults(service) is { Protocol: "" };
        var fits = chain.Protocol == Protocol || (inherits && NameCase.Same(_entries.Proxies.Protocol, Protocol));
        return chain.Fault ?? (fits ? null : "route protocol does not match targeted service protocol");
    }

    private static EntryCondition DecideAcceptance(IGatewayRoute route, string? chainFault)
    {
        if (!route.ServiceNames().Any())
        {
            return Conditions.False(
                Conditions.Accepted,
                ("NoUpstreamServicesTargeted", "route must target at least one upstream service")
            );
        }

        if (chainFault is not null)
        {
            return Conditions.False(Conditions.Accepted, ("InvalidDiscoveryChain", chainFault));
        }

        return Conditions.True(Conditions.Accepted, ("Accepted", "route is valid"));
    }

    /// <summary>A listener with a different protocol is an error only if the route names that listener.</summary>
    private string? Validate(GatewayBinding gateway, ApiGatewayListener listener, bool isNamed)
    {
        var name = gateway.Gateway.Name;
        if (!gateway.IsAccepted)
        {
            return $"failed to bind route to gateway {name}: gateway has not been accepted";
        }

        if (_accepted.Status != "True")
        {
            return $"failed to bind route to gateway {name}: route has not been accepted";
        }

        if (_http?.HostsAt(listener).Any() == false)
        {
            return $"failed to bind route to gateway {name}: listener {listener.Name} is does not have any hostnames that match the route";
        }

        if (isNamed && listener.Protocol != Protocol)
        {
            return $"failed to bind route {Route.Name} to gateway {name}: listener {listener.Name} is not a {Protocol} listener";
        }

        return null;
    }
}
