using System.Collections.ObjectModel;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Foundation.Text;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using HttpRbac = Envoy.Extensions.Filters.Http.Rbac.V3.RBAC;
using JwtProvider = Envoy.Extensions.Filters.Http.JwtAuthn.V3.JwtProvider;
using NetworkRbac = Envoy.Extensions.Filters.Network.Rbac.V3.RBAC;

namespace Praetor.Xds.Authorization;

/// <summary>The filter that enforces the intentions of a service on whole connections.</summary>
internal sealed record ConnectionIntentions(string Service, TrustedPeers Peers) : Derived<Filter>
{
    public override string Subject => $"the intentions of {GoQuote.Quote(Service)}";

    /// <summary>
    /// Uses a high limit, because a failed rendering would leave the old RBAC policies in force. The policies have
    /// their own size limit, and deny access when they reach it.
    /// </summary>
    public override long BytesMax => ProxyBytesMax;

    protected override Filter? Render(RenderContext context)
    {
        var (intentions, roots) = (context.Require(new IntentionsQuery(Service)), context.Require(new RootsQuery()));
        if (intentions is null || roots is null)
        {
            return null;
        }

        var rules = new RbacRules(context, Subject, issuers: null).Build(intentions, new(roots.TrustDomain, Peers));
        context.Budget.Charge(rules.CalculateSize());
        return ListenerStyle.CreateFilter(
            RbacRules.NetworkFilterName,
            new NetworkRbac { Rules = rules, StatPrefix = "connect_authz" }
        );
    }
}

/// <summary>
/// The HTTP filters that enforce a service's intentions on requests: JWT authentication if it is required, and RBAC.
/// </summary>
internal sealed class RequestFilters(IReadOnlyList<(string Name, JwtProvider Provider)> providers, HttpFilter rbac)
    : ReadOnlyCollection<HttpFilter>(providers.Count > 0 ? [JwtProviders.BuildFilter(providers), rbac] : [rbac])
{
    public IReadOnlyList<(string Name, JwtProvider Provider)> Providers => providers;

    /// <summary>Returns the same rules with earlier providers, except for those that have been revoked since.</summary>
    public RequestFilters WithEarlier(IReadOnlyList<(string Name, JwtProvider Provider)> earlier) =>
        new([.. earlier.Where(it => providers.Any(current => current.Name == it.Name))], rbac);
}

/// <summary>Renders the <see cref="RequestFilters"/> of a service.</summary>
internal sealed record RequestIntentions(string Service, TrustedPeers Peers) : Derived<RequestFilters>
{
    public override string Subject => $"the intentions of {GoQuote.Quote(Service)}";

    /// <inheritdoc cref="ConnectionIntentions.BytesMax"/>
    public override long BytesMax => ProxyBytesMax;

    protected override RequestFilters? Render(RenderContext context)
    {
        var (intentions, roots) = (context.Require(new IntentionsQuery(Service)), context.Require(new RootsQuery()));
        if (intentions is null || roots is null)
        {
            return null;
        }

        var providers = JwtProviders.Usable(context, JwtProviders.NamedBy(intentions));
        var issuers = JwtProviders.MapIssuers(providers);
        var rules = new RbacRules(context, Subject, issuers).Build(intentions, new(roots.TrustDomain, Peers));
        var rbac = ListenerStyle.CreateHttpFilter(RbacRules.HttpFilterName, new HttpRbac { Rules = rules });
        var filters = new RequestFilters(providers, rbac);
        context.Budget.Charge(filters.Sum(static filter => filter.CalculateSize()));
        return filters;
    }

    protected override bool IsSameValue(RequestFilters before, RequestFilters after) => before.SequenceEqual(after);
}
