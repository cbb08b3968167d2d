using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;

namespace Praetor.Mesh.Gateways;

/// <summary>
/// Collects the routes that bind to one API gateway, and computes its conditions and its <c>bound-api-gateway</c>
/// config entry. The messages are Consul's.
/// </summary>
internal sealed class GatewayBinding
{
    private const string InvalidCertificate = "InvalidCertificateRef";

    private readonly EntrySet _entries;
    private readonly List<(string Listener, RouteBinding Route)> _routes = [];
    private readonly EntryCondition _accepted;

    public GatewayBinding(EntrySet entries, ConfigEntry entry)
    {
        (_entries, Entry, Gateway) = (entries, entry, entry.As<ApiGateway>());
        _accepted = Listeners.Select(CheckReferences).FirstOrDefault(static it => it.Status != "True")?.Reason switch
        {
            null => Conditions.True(Conditions.Accepted, ("Accepted", "gateway is valid")),
            InvalidCertificate => Conditions.False(
                Conditions.Accepted,
                ("InvalidCertificates", "gateway references invalid certificates")
            ),
            _ => Conditions.False(
                Conditions.Accepted,
                ("InvalidJWTProviders", "gateway references invalid JWT Providers")
            ),
        };
    }

    public ConfigEntry Entry { get; }

    public ApiGateway Gateway { get; }

    /// <summary>Whether everything that the listeners name exists. Routes bind only then.</summary>
    public bool IsAccepted => _accepted.Status == "True";

    private IReadOnlyList<ApiGatewayListener> Listeners => Gateway.Listeners ?? [];

    public void Add(ApiGatewayListener listener, RouteBinding route) => _routes.Add((listener.Name, route));

    /// <summary>The conditions, once all routes were added.</summary>
    public List<EntryCondition> AllConditions() =>
        [
            _accepted,
            .. from listener in Listeners
            from condition in (EntryCondition[])[CheckConflict(listener), CheckReferences(listener)]
            select condition with
            {
                Resource = new()
                {
                    Kind = ConfigEntryKinds.ApiGateway,
                    Name = Gateway.Name,
                    SectionName = listener.Name,
                },
            },
        ];

    /// <summary>The bound entry, once all routes were added.</summary>
    public BoundApiGateway Bound()
    {
        var stored = _entries.Find(ConfigEntryKinds.BoundApiGateway, Gateway.Name)?.As<BoundApiGateway>();
        var storedListeners = (stored?.Listeners ?? []).ToLookup(static it => it.Name, StringComparer.Ordinal);
        return new()
        {
            Name = Gateway.Name,
            Listeners =
            [
                .. Listeners.Select(listener => new BoundListener
                {
                    Name = listener.Name,
                    Routes = KeepOrder(ListRoutes(listener), storedListeners[listener.Name].FirstOrDefault()?.Routes),
                    Certificates = ToDistinctList(listener.Tls.Certificates?.Where(Exists) ?? []),
                }),
            ],
            Services = _routes
                .Select(static it => it.Route)
                .Distinct()
                .SelectMany(static route => route.Route.ServiceNames().Select(service => (service, route.Reference)))
                .GroupBy(static it => it.service, static it => it.Reference, StringComparer.Ordinal)
                .ToDictionary(
                    static it => it.Key,
                    IReadOnlyList<EntryReference>? (it) => KeepOrder(it, stored?.Services?.GetValueOrDefault(it.Key)),
                    StringComparer.Ordinal
                ),
        };
    }

    /// <summary>
    /// Lists the routes that are already stored in their stored order, and then the new routes. Consul also lists
    /// routes in the order in which it has bound them, so a migration does not change the config entry.
    /// </summary>
    private static List<EntryReference>? KeepOrder(
        IEnumerable<EntryReference> routes,
        IReadOnlyList<EntryReference>? stored
    )
    {
        var all = routes.ToList();
        return ToDistinctList((stored ?? []).Intersect(all).Concat(all));
    }

    /// <summary>Removes duplicates. Returns null instead of an empty list, as Consul does.</summary>
    private static List<EntryReference>? ToDistinctList(IEnumerable<EntryReference> references) =>
        references.Distinct().ToList() is { Count: > 0 } all ? all : null;

    private IEnumerable<EntryReference> ListRoutes(ApiGatewayListener listener) =>
        _routes.Where(it => it.Listener == listener.Name).Select(static it => it.Route.Reference);

    private bool Exists(EntryReference reference) => _entries.Find(reference.Kind, reference.Name) is not null;

    private EntryCondition CheckConflict(ApiGatewayListener listener) =>
        listener.Protocol == Protocols.Tcp && ToDistinctList(ListRoutes(listener))?.Count > 1
            ? Conditions.True(
                Conditions.Conflicted,
                ("RouteConflict", "TCP-based listeners currently only support binding a single route")
            )
            : Conditions.False(Conditions.Conflicted, ("NoConflict", "listener has no route conflicts"));

    private EntryCondition CheckReferences(ApiGatewayListener listener)
    {
        if (listener.Tls.Certificates?.LastOrDefault(it => !Exists(it)) is { } certificate)
        {
            return Conditions.False(
                Conditions.ResolvedRefs,
                (InvalidCertificate, $"certificate {GoQuote.Quote(certificate.Name)} not found")
            );
        }

        if (RouteBinding.FindMissingProvider(_entries, [listener.Default?.Jwt, listener.Override?.Jwt]) is { } provider)
        {
            return Conditions.False(
                Conditions.ResolvedRefs,
                ("InvalidJWTProviderRef", $"JWT provider {GoQuote.Quote(provider)} not found")
            );
        }

        return Conditions.True(Conditions.ResolvedRefs, ("ResolvedRefs", "resolved refs"));
    }
}
