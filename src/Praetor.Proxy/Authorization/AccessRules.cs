using System.Collections.Concurrent;
using Envoy.Config.Rbac.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Tls;
using Condition = System.Func<Praetor.Proxy.Matching.RequestAttributes, bool>;

namespace Praetor.Proxy.Authorization;

/// <summary>Evaluates Envoy's RBAC rules, which carry the intentions. Thread-safe.</summary>
/// <remarks>
/// The rules are evaluated in two stages. The part that depends on the client is evaluated once per SPIFFE ID. It
/// leaves a condition on requests, which is a constant for most clients. The number of intentions therefore does not
/// affect the cost of a connection or a request.
/// </remarks>
internal sealed class AccessRules
{
    private const string JwtFilter = "envoy.filters.http.jwt_authn";

    // More clients than a service has in a large mesh. At the limit, the cache is cleared.
    private const int CallersMax = 4096;

    private static readonly Condition Always = static _ => true;
    private static readonly Condition Never = static _ => false;

    private readonly bool _allowsMatches;
    private readonly Rule _policies;
    private readonly ConcurrentDictionary<string, Condition> _byCaller = new(StringComparer.Ordinal);

    /// <exception cref="RejectedResourceException">A rule is invalid.</exception>
    public AccessRules(RBAC rules)
    {
        _allowsMatches = rules.Action switch
        {
            RBAC.Types.Action.Allow => true,
            RBAC.Types.Action.Deny => false,
            var other => throw RejectedResourceException.Unsupported($"the RBAC action {other}"),
        };
        _policies = Any(
            rules.Policies.Values.Select(it =>
                All([
                    Any(it.Principals.Select(Compile)),
                    Any(
                        _allowsMatches
                            ? RedundantExclusions
                                .RemoveFrom(it.Permissions)
                                .Select(static rule => Compile(rule, denies: false))
                            : it.Permissions.Select(static rule => Compile(rule, denies: true))
                    ),
                ])
            )
        );
    }

    /// <summary>Evaluates a rule for one client, and returns the remaining condition on requests.</summary>
    /// <param name="caller">The client's SPIFFE ID; empty if it has presented none.</param>
    private delegate Condition Rule(string caller);

    /// <summary>Why the traffic is denied, for the log; null if it is allowed.</summary>
    /// <param name="destination">The service that is called.</param>
    /// <param name="request"><see cref="RequestAttributes.None"/> for a connection.</param>
    public string? Authorize(DownstreamIdentity caller, string destination, RequestAttributes request)
    {
        if (!_byCaller.TryGetValue(caller.Uri, out var matches))
        {
            if (_byCaller.Count >= CallersMax)
            {
                _byCaller.Clear();
            }

            _byCaller[caller.Uri] = matches = _policies(caller.Uri);
        }

        var isAllowed = matches(request) == _allowsMatches;
        if (request.IsTooCostly)
        {
            return "denied: the regular expressions of the intentions take too long for a request";
        }

        if (isAllowed)
        {
            return null;
        }

        if (caller == DownstreamIdentity.Anonymous)
        {
            return "denied: the request lacks a valid JWT with the required claims";
        }

        return _allowsMatches
            ? $"denied: no intention allows {caller.Service} => {destination}"
            : $"denied by intention {caller.Service} => {destination}";
    }

    private static Rule Compile(Principal principal) =>
        principal switch
        {
            { Any: true } => Fixed(Always),
            { AndIds: { } all } => All(all.Ids.Select(Compile)),
            { OrIds: { } any } => Any(any.Ids.Select(Compile)),
            { NotId: { } other } => Not(Compile(other)),
            { Authenticated: { } identity } => Identified(
                identity.PrincipalName is { } name ? CompiledMatchers.Compile(name) : static (_, _) => true
            ),
            { Header: { } header } => Fixed(CompiledMatchers.Compile(header)),
            { Metadata: { } claim } => Fixed(CompileClaim(claim)),
            _ => throw new RejectedResourceException("a principal is empty"),
        };

    /// <param name="permission">The condition on requests.</param>
    /// <param name="denies">
    /// Whether a match counts against the request. Such a condition also matches the other ways in which an application
    /// can read the request. A condition that allows must not, or a client could add the value that it needs.
    /// </param>
    private static Rule Compile(Permission permission, bool denies) =>
        permission switch
        {
            { Any: true } => Fixed(Always),
            { AndRules: { } all } => All(all.Rules.Select(it => Compile(it, denies))),
            { OrRules: { } any } => Any(any.Rules.Select(it => Compile(it, denies))),
            { NotRule: { } other } => Not(Compile(other, !denies)),
            { UrlPath: { } path } => AtPath(CompiledMatchers.Compile(path.Path), denies),
            { Header: { } header } => Fixed(CompiledMatchers.Compile(header, denies)),
            { Metadata: { } claim } => Fixed(CompileClaim(claim)),
            _ => throw new RejectedResourceException("a permission is empty"),
        };

    private static Condition CompileClaim(MetadataMatcher matcher)
    {
        if (matcher is not { Filter: JwtFilter, Path: [var provider, ..] })
        {
            throw RejectedResourceException.Unsupported($"a rule on the metadata of {matcher.Filter}");
        }

        if (matcher is { Value.PresentMatch: true, Path.Count: 1 })
        {
            // The provider has no issuer, so any token that it has verified matches.
            return request => matcher.Invert != (request.Claims?.ContainsKey(provider.Key) == true);
        }

        var matches = CompiledMatchers.Compile(matcher.Value?.StringMatch);
        string[] path = [.. matcher.Path.Skip(1).Select(static it => it.Key)];
        return request =>
            matcher.Invert
            != (
                request.Claims is { } verified
                && path.Aggregate(verified.GetValueOrDefault(provider.Key), static (claims, key) => claims[key]).Value
                    is string value
                && matches(value, request)
            );
    }

    private static Rule Fixed(Condition condition) => _ => condition;

    private static Rule AtPath(TextCondition matches, bool denies) =>
        Fixed(request =>
            matches(request.Path, request)
            || (denies && request.PathWithoutParameters is { } bare && matches(bare, request))
        );

    private static Rule Identified(TextCondition matches) =>
        caller => caller.Length > 0 && matches(caller, null) ? Always : Never;

    private static Rule Not(Rule rule) =>
        caller =>
            rule(caller) switch
            {
                var constant when constant == Always => Never,
                var constant when constant == Never => Always,
                var holds => request => !holds(request),
            };

    private static Rule All(IEnumerable<Rule> rules) =>
        Joined([.. rules], (Neutral: Always, Decisive: Never), CompiledMatchers.All);

    private static Rule Any(IEnumerable<Rule> rules) =>
        Joined([.. rules], (Neutral: Never, Decisive: Always), CompiledMatchers.Any);

    private static Rule Joined(
        Rule[] rules,
        (Condition Neutral, Condition Decisive) constants,
        Func<Condition[], Condition> join
    ) =>
        caller =>
        {
            List<Condition> open = [];
            foreach (var condition in rules.Select(rule => rule(caller)).Where(it => it != constants.Neutral))
            {
                if (condition == constants.Decisive)
                {
                    return condition;
                }

                open.Add(condition);
            }

            return open.Count == 0 ? constants.Neutral : join([.. open]);
        };
}
