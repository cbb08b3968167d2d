using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Authn = Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using HttpRbac = Envoy.Extensions.Filters.Http.Rbac.V3;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Enforces the JWT policies of one port of an api gateway: a filter verifies the tokens of all providers, and the RBAC
/// rules of each route decide.
/// </summary>
internal sealed class JwtPolicies
{
    private readonly RenderContext _context;
    private readonly List<(string Name, Authn.JwtProvider Provider)> _providers;
    private readonly Dictionary<string, string> _issuers;

    public JwtPolicies(RenderContext context, IReadOnlyList<BoundRoute> routes)
    {
        List<string> names =
        [
            .. routes
                .SelectMany(static route => (route.Entry.Rules ?? []).SelectMany(rule => Resolve(route, rule)))
                .Distinct<JwtRequirement>(ReferenceEqualityComparer.Instance)
                .SelectMany(static it => it.Providers ?? [])
                .Select(static it => it.Name)
                .Distinct(StringComparer.Ordinal),
        ];
        (_context, HasAny, _providers) = (context, names.Count > 0, JwtProviders.Usable(context, names));
        _issuers = JwtProviders.MapIssuers(_providers);
    }

    /// <summary>Whether a route of the port requires a token.</summary>
    public bool HasAny { get; }

    /// <summary>
    /// Returns the requirements that a rule's requests must all meet. For each listener, <c>Override</c> takes
    /// precedence, then the policies of the rule and its services, and then <c>Default</c>.
    /// </summary>
    public static List<JwtRequirement> Resolve(BoundRoute route, HttpRouteRule rule)
    {
        var own = Set([rule.Filters.Jwt, .. (rule.Services ?? []).Select(static it => it.Filters.Jwt)]);
        return
        [
            .. route.Listeners.SelectMany(RequirementsAt).Distinct<JwtRequirement>(ReferenceEqualityComparer.Instance),
        ];

        List<JwtRequirement> RequirementsAt(ApiGatewayListener listener)
        {
            if (Set([listener.Override?.Jwt]) is { Count: > 0 } overriding)
            {
                return overriding;
            }

            return own.Count > 0 ? own : Set([listener.Default?.Jwt]);
        }

        static List<JwtRequirement> Set(JwtRequirement?[] policies) =>
            [.. policies.OfType<JwtRequirement>().Where(static it => it.Providers?.Count > 0)];
    }

    /// <summary>Returns the filters that precede the router. The RBAC filter has no rules of its own.</summary>
    public List<HttpFilter> Filters()
    {
        List<HttpFilter> filters = _providers.Count > 0 ? [JwtProviders.BuildFilter(_providers)] : [];
        return HasAny
            ? [.. filters, ListenerStyle.CreateHttpFilter(RbacRules.HttpFilterName, new HttpRbac.RBAC())]
            : filters;
    }

    /// <summary>Makes a route deny the requests that do not meet the requirements.</summary>
    /// <exception cref="RenderException">Envoy would reject a claim.</exception>
    public void Guard(Route route, IReadOnlyList<JwtRequirement> requirements)
    {
        if (requirements.Count > 0)
        {
            var rules = new RbacRules(_context, "the JWT requirements of the gateway", _issuers).Requiring(
                requirements
            );
            route.TypedPerFilterConfig[RbacRules.HttpFilterName] = Basics.Pack(
                new HttpRbac.RBACPerRoute { Rbac = new HttpRbac.RBAC { Rules = rules } }
            );
        }
    }
}
