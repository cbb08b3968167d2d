using System.Globalization;
using Envoy.Config.Rbac.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Authorization;

/// <summary>
/// Translates the intentions of one destination into Envoy's RBAC rules. Use each instance only once. Pure.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The first intention that names a caller decides. A JWT requirement that is not met denies. Then the action
/// decides, or the first permission that fits the request, or the default.</item>
/// <item>
/// Policies have no order, so each excludes what comes before it. They describe only what differs from the default.
/// </item>
/// <item>A source whose intention cannot be expressed is denied, with a note.</item>
/// </list>
/// The default action decides the RBAC action, and therefore whether a policy matches the allowed or the denied
/// requests. This truth table says which requests of a source a policy matches:
/// <code>
/// What decides the request                  Default deny          Default allow
///                                           (a match allows)      (a match denies)
/// No intention, or no fitting permission    none                  none
/// allow                                     all                   none
/// allow with a JWT requirement              those with the JWT    those without the JWT
/// deny                                      none                  all
/// An intention that cannot be expressed     none                  all
/// </code>
/// The rows for allow and deny hold for an intention's action, and for the requests that a permission is the first to
/// fit. The JWT requirement of an intention applies in addition to its permissions.
/// </remarks>
/// <param name="context">Provides the default action and collects notes.</param>
/// <param name="subject">Names the intentions in notes.</param>
/// <param name="issuers">
/// The issuer of each usable JWT provider by name; null for a listener that does not see requests.
/// </param>
internal sealed class RbacRules(RenderContext context, string subject, IReadOnlyDictionary<string, string>? issuers)
{
    public const string HttpFilterName = "envoy.filters.http.rbac";
    public const string NetworkFilterName = "envoy.filters.network.rbac";

    private const string Allow = "allow";

    // The rules grow quickly: each permission repeats all earlier permissions, and each source repeats the config
    // entry's JWT requirement. This limit is enough for 250 permissions of one source.
    private const long BytesMax = 2 * 1024 * 1024;

    private readonly RenderBudget _budget = new(BytesMax);
    private readonly bool _allowsByDefault = context.AgentSettings.AllowsByDefault;

    /// <param name="intentions">The intentions in order of precedence.</param>
    /// <param name="callers">Creates the principals that match the sources of the intentions.</param>
    public RBAC Build(IReadOnlyList<Intention> intentions, CallerPatterns callers)
    {
        var rules = new RBAC { Action = _allowsByDefault ? RBAC.Types.Action.Deny : RBAC.Types.Action.Allow };
        var wholly = new Policy { Permissions = { new Permission { Any = true } } };
        var count = 0;
        foreach (var (intention, excluded) in Deciding(intentions, callers))
        {
            var (whole, partial) = Translate(intention, BuildCaller(intention, excluded, callers));
            if (whole is not null)
            {
                wholly.Principals.Add(whole);
                rules.Policies["consul-intentions-layer4"] = wholly;
            }

            if (partial is not null)
            {
                rules.Policies[string.Create(CultureInfo.InvariantCulture, $"consul-intentions-layer7-{count}")] =
                    partial;
            }

            count += whole is null && partial is null ? 0 : 1;
        }

        return rules;
    }

    /// <summary>
    /// Returns the intentions that can take effect, each with the earlier intentions whose sources it must exclude. A
    /// wildcard covers all services of one cluster, so later intentions for that cluster have no effect. Peers that
    /// share a trust domain count as one cluster, because their certificates look the same.
    /// </summary>
    private static IEnumerable<(Intention Intention, Intention[] Excluded)> Deciding(
        IReadOnlyList<Intention> intentions,
        CallerPatterns callers
    )
    {
        var named = new Dictionary<string, Stack<Intention>>(StringComparer.Ordinal);
        var covered = new HashSet<string>(StringComparer.Ordinal);
        foreach (var intention in intentions.DistinctBy(it => (callers.BuildOriginPattern(it), it.SourceName)))
        {
            if (callers.BuildOriginPattern(intention) is not { } origin || covered.Contains(origin))
            {
                continue;
            }

            named.TryAdd(origin, []);
            if (intention.SourceName == ServiceIntentions.Wildcard)
            {
                covered.Add(origin);
                yield return (intention, [.. named[origin]]);
            }
            else
            {
                named[origin].Push(intention);
                yield return (intention, []);
            }
        }
    }

    /// <summary>
    /// Requests from peers normally come through the local mesh gateway, which terminates their TLS. However, a peer's
    /// service can make the gateway pass its connection through, and a local service can call the gateway. A deny rule
    /// therefore covers both paths.
    /// </summary>
    private Principal BuildCaller(Intention intention, Intention[] excluded, CallerPatterns callers)
    {
        var direct = All([
            callers.ByCertificate(intention),
            .. excluded.Select(callers.ByCertificate).Select(Not),
            .. Unforged(intention.SourcePeer),
        ]);
        if (issuers is null || !callers.HasPeers || (intention.SourcePeer.Length == 0 && !_allowsByDefault))
        {
            return direct;
        }

        var header = All([
            callers.ByHeader(intention, restricts: _allowsByDefault),
            .. excluded.Select(it =>
                Not(callers.ByHeader(it, restricts: it.Action != Allow || it.Jwt?.Providers is { Count: > 0 }))
            ),
        ]);
        var forwarded = All([callers.MeshGateway(), header, .. Unforged(peer: "")]);
        return _allowsByDefault ? Some([forwarded, direct]) : forwarded;

        // Under default allow, a forged identity gains a peer nothing, because any identity that no rule names is
        // allowed.
        IEnumerable<Principal> Unforged(string peer) =>
            _allowsByDefault ? [] : callers.SignedByOthersThan(peer).Select(Not);
    }

    /// <summary>The rules that allow the requests which meet all requirements, from any caller.</summary>
    /// <param name="requirements">At least one, each with a provider.</param>
    /// <exception cref="RenderException">Envoy would reject a claim.</exception>
    public RBAC Requiring(IEnumerable<JwtRequirement> requirements)
    {
        Principal[] tokens =
        [
            .. requirements.Select(it => BuildRequirement<Principal>(it, BuildPrincipal, Some)).OfType<Principal>(),
        ];
        var policy = new Policy { Permissions = { new Permission { Any = true } }, Principals = { All(tokens) } };
        return new RBAC { Action = RBAC.Types.Action.Allow, Policies = { ["consul-jwt"] = policy } };
    }

    /// <summary>
    /// Translates one intention into exceptions to the default action. <c>Whole</c> matches clients whose entire
    /// traffic is an exception, and <c>Partial</c> matches individual requests. Either may be null.
    /// </summary>
    private (Principal? Whole, Policy? Partial) Translate(Intention intention, Principal caller)
    {
        var hasPermissions = intention.Permissions is { Count: > 0 };
        if (!hasPermissions && intention.Action != Allow)
        {
            return Denied(caller);
        }

        try
        {
            if (issuers is null && (hasPermissions || intention.Jwt?.Providers is { Count: > 0 }))
            {
                throw new RenderException("permissions and JWT requirements need an HTTP protocol");
            }

            var token = BuildRequirement<Principal>(intention.Jwt, BuildPrincipal, Some);
            var exceptions = hasPermissions ? BuildPermissions(intention.Permissions ?? []) : [];
            var principal = _allowsByDefault || token is null ? caller : All([caller, token]);
            var perRequest =
                exceptions.Count == 0 ? null : new Policy { Permissions = { exceptions }, Principals = { principal } };
            if (_allowsByDefault)
            {
                // The RBAC action is Deny. Apart from its permissions, the intention denies only requests that lack the
                // JWT.
                return (token is null ? null : All([caller, Not(token)]), perRequest);
            }

            // The RBAC action is Allow. An intention with permissions allows only the matching requests.
            if (hasPermissions)
            {
                return (null, perRequest);
            }

            return (principal, null);
        }
        catch (RenderException fault)
        {
            context.Note($"{subject}: the source {GoQuote.Quote(intention.SourceName)} is denied: {fault.Message}");
            return Denied(caller);
        }
    }

    private (Principal?, Policy?) Denied(Principal caller) => (_allowsByDefault ? caller : null, null);

    /// <summary>Matches the requests that do not get the default action.</summary>
    /// <exception cref="RenderException">Envoy would reject a permission, or the rules are too large.</exception>
    public List<Permission> BuildPermissions(IReadOnlyList<PermissionRule> rules)
    {
        var (exceptions, earlier, earlierBytes) = (new List<Permission>(), new List<Permission>(), 0L);
        foreach (var rule in rules)
        {
            _budget.ThrowIfUsedUp();
            var match = EnvoyRules.Checked(BuildMatch(rule.Http ?? HttpPermissionMatch.Empty));
            var token = rule.Action == Allow ? BuildRequirement<Permission>(rule.Jwt, BuildPermission, Some) : null;
            earlierBytes += match.CalculateSize() + 4;
            if ((rule.Action == Allow) != _allowsByDefault || token is not null)
            {
                _budget.Charge(earlierBytes);
                var first = All([match, .. Enumerable.Reverse(earlier)]);
                exceptions.Add(
                    token is null ? first : All([first, _allowsByDefault ? new Permission { NotRule = token } : token])
                );
            }

            earlier.Add(new Permission { NotRule = match });
        }

        return exceptions;
    }

    private Permission BuildMatch(HttpPermissionMatch http)
    {
        StringMatcher? path = http switch
        {
            { PathExact.Length: > 0 } => new() { Exact = http.PathExact },
            { PathPrefix.Length: > 0 } => new() { Prefix = http.PathPrefix },
            { PathRegex.Length: > 0 } => new() { SafeRegex = Matchers.UsersPattern(http.PathRegex, _budget) },
            _ => null,
        };
        var headers = Matchers
            .BuildHeaders(http.Header, http.Methods, _budget)
            .Select(static it => new Permission { Header = it });
        return All([
            .. path is null ? headers : headers.Prepend(new Permission { UrlPath = new PathMatcher { Path = path } }),
        ]);
    }

    /// <summary>
    /// Returns the condition that a request has a verified token from one of the providers, or null if no token is
    /// required.
    /// </summary>
    private T? BuildRequirement<T>(
        JwtRequirement? jwt,
        Func<MetadataMatcher, MetadataMatcher[], T> ofProvider,
        Func<T[], T> some
    )
        where T : class
    {
        if (jwt?.Providers is not { Count: > 0 } providers)
        {
            return null;
        }

        return some([
            .. providers.Select(provider =>
                ofProvider(
                    BuildVerified(provider),
                    [
                        .. (provider.VerifyClaims ?? []).Select(claim =>
                            BuildClaim(provider, claim.Path ?? [], claim.Value)
                        ),
                    ]
                )
            ),
        ]);
    }

    /// <summary>
    /// Matches the requests with a token that the provider has verified. No request matches if the provider is not usable,
    /// because the JWT filter then stores no claims for it.
    /// </summary>
    private MetadataMatcher BuildVerified(RequiredJwtProvider provider)
    {
        var issuer = issuers?.GetValueOrDefault(provider.Name);
        if (issuer is null)
        {
            context.Note(
                $"{subject}: there is no usable jwt-provider {GoQuote.Quote(provider.Name)}, so the requests that need it are denied"
            );
        }

        // Without an issuer, any claims count. Envoy's present_match also matches a value that is not primitive.
        return issuer is { Length: > 0 }
            ? BuildClaim(provider, ["iss"], issuer)
            : BuildClaim(provider, [], value: null);
    }

    /// <summary>Matches a claim with the value. If the value is null, the claim only has to exist.</summary>
    private MetadataMatcher BuildClaim(RequiredJwtProvider provider, IReadOnlyList<string> path, string? value)
    {
        var claim = new MetadataMatcher
        {
            Filter = JwtProviders.FilterName,
            Path =
            {
                path.Prepend(JwtProviders.FormatPayloadKey(provider.Name))
                    .Select(static key => new MetadataMatcher.Types.PathSegment { Key = key }),
            },
            Value = value is null ? new() { PresentMatch = true } : new() { StringMatch = new() { Exact = value } },
        };
        _budget.Charge(claim.CalculateSize());
        return EnvoyRules.Checked(claim);
    }

    private static Principal BuildPrincipal(MetadataMatcher issuer, MetadataMatcher[] claims) =>
        claims.Length == 0
            ? new Principal { Metadata = issuer }
            : All([
                new Principal { Metadata = issuer },
                All([.. claims.Select(static it => new Principal { Metadata = it })]),
            ]);

    private static Permission BuildPermission(MetadataMatcher issuer, MetadataMatcher[] claims) =>
        All([
            new Permission { Metadata = issuer },
            All([.. claims.Select(static it => new Permission { Metadata = it })]),
        ]);

    private static Principal Not(Principal principal) => new() { NotId = principal };

    private static Principal All(Principal[] all) =>
        all is [var only] ? only : new() { AndIds = new() { Ids = { all } } };

    private static Principal Some(Principal[] some) =>
        some is [var only] ? only : new() { OrIds = new() { Ids = { some } } };

    private static Permission All(Permission[] all) =>
        all switch
        {
            [] => new() { Any = true },
            [var only] => only,
            _ => new() { AndRules = new() { Rules = { all } } },
        };

    private static Permission Some(Permission[] some) =>
        some is [var only] ? only : new() { OrRules = new() { Rules = { some } } };
}
