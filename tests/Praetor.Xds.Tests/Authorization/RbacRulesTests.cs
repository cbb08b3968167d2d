using System.Text.RegularExpressions;
using Envoy.Config.Rbac.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Authorization;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Authorization;

/// <summary>The rules, evaluated as Envoy does, against a naive reading of intentions.</summary>
public sealed class RbacRulesTests
{
    private static readonly string[] Callers = ["web", "web2", "a.b", "axb", "w+"];
    private static readonly string[] Paths = ["/", "/a", "/a/b", "/b"];
    private static readonly string[] Methods = ["GET", "PUT"];
    private static readonly string[] Providers = ["one", "two"];
    private static readonly string[] Actions = ["allow", "deny"];

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void Rules_decide_each_request_as_the_intentions_do(bool allowsByDefault, bool isHttp)
    {
        var issuers = isHttp ? Providers.ToDictionary(it => it, it => $"issuer-{it}") : null;
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var intentions = Some(random, 5, () => IntentionOf(random));
            var rules = new Rendering<RBAC>(snapshot =>
                new RbacRules(snapshot, "", "td.consul", issuers).Of(intentions)
            ).In(allowsByDefault);
            Assert.Null(EnvoyRules.FaultOf(rules, unpacks: true));
            foreach (var request in Some(random, 60, () => RequestOf(random)))
            {
                var fits = rules.Policies.Values.Any(it =>
                    it.Principals.Any(request.Fits) && it.Permissions.Any(request.Fits)
                );
                Assert.True(
                    Allows(intentions, request, allowsByDefault, isHttp)
                        == (fits == (rules.Action == RBAC.Types.Action.Allow)),
                    $"seed {seed}: {request} under {rules}"
                );
            }
        }
    }

    private static bool Allows(List<Intention> intentions, Request request, bool allowsByDefault, bool isHttp)
    {
        var first = intentions.Find(it => it.SourceName == "*" || it.SourceName == request.Caller);
        if (first is null)
        {
            return allowsByDefault;
        }

        if (!Meets(first.Jwt))
        {
            return false;
        }

        if (first.Permissions is not { Count: > 0 } permissions)
        {
            return first.Action == "allow";
        }

        return isHttp
            && (
                permissions.FirstOrDefault(it => Fits(it.Http!)) is { } rule
                    ? rule.Action == "allow" && Meets(rule.Jwt)
                    : allowsByDefault
            );

        bool Meets(JwtRequirement? jwt) =>
            jwt is null || (isHttp && jwt.Providers!.Any(it => it.Name == request.Provider));

        bool Fits(HttpPermissionMatch http) =>
            (http.PathExact.Length == 0 || request.Path == http.PathExact)
            && request.Path.StartsWith(http.PathPrefix, StringComparison.Ordinal)
            && (http.Methods is not { Count: > 0 } || http.Methods.Contains(request.Method));
    }

    private static Intention IntentionOf(Random random)
    {
        var permissions = random.Next(2) == 0 ? [] : Some(random, 4, () => PermissionOf(random));
        return new Intention
        {
            SourceName = random.Next(4) == 0 ? "*" : Pick(random, Callers),
            Action = permissions.Count > 0 ? "" : Pick(random, Actions),
            Permissions = permissions,
            Jwt = JwtOf(random),
        };
    }

    private static PermissionRule PermissionOf(Random random)
    {
        var kind = random.Next(3);
        return new PermissionRule
        {
            Action = Pick(random, Actions),
            Jwt = JwtOf(random),
            Http = new HttpPermissionMatch
            {
                PathExact = kind == 0 ? Pick(random, Paths) : "",
                PathPrefix = kind == 1 ? Pick(random, Paths) : "",
                Methods = Some(random, 2, () => Pick(random, Methods)),
            },
        };
    }

    private static JwtRequirement? JwtOf(Random random) =>
        random.Next(4) > 0
            ? null
            : new JwtRequirement
            {
                Providers =
                [
                    .. random
                        .GetItems(Providers, random.Next(1, 3))
                        .Select(it => new RequiredJwtProvider { Name = it }),
                ],
            };

    private static Request RequestOf(Random random) =>
        new(Pick(random, Callers), Pick(random, Paths), Pick(random, Methods), Pick(random, [.. Providers, "none"]));

    private static string Pick(Random random, string[] all) => all[random.Next(all.Length)];

    private static List<T> Some<T>(Random random, int most, Func<T> make) =>
        [.. Enumerable.Range(0, random.Next(most + 1)).Select(_ => make())];

    /// <summary>A request whose token, if any, the provider has verified.</summary>
    private sealed record Request(string Caller, string Path, string Method, string Provider)
    {
        public bool Fits(Principal principal) =>
            principal switch
            {
                { AndIds: { } all } => all.Ids.All(Fits),
                { OrIds: { } some } => some.Ids.Any(Fits),
                { NotId: { } not } => !Fits(not),
                { Metadata: { } claim } => Has(claim),
                _ => Matches(
                    principal.Authenticated.PrincipalName,
                    $"spiffe://td.consul/ns/default/dc/dc1/svc/{Caller}"
                ),
            };

        public bool Fits(Permission permission) =>
            permission switch
            {
                { AndRules: { } all } => all.Rules.All(Fits),
                { OrRules: { } some } => some.Rules.Any(Fits),
                { NotRule: { } not } => !Fits(not),
                { Metadata: { } claim } => Has(claim),
                { UrlPath: { } path } => Matches(path.Path, Path),
                { Header: { } method } => Matches(new StringMatcher { SafeRegex = method.SafeRegexMatch }, Method),
                _ => permission.Any,
            };

        private bool Has(MetadataMatcher claim) =>
            claim.Path[0].Key == JwtProviders.PayloadKeyOf(Provider)
            && Matches(claim.Value.StringMatch, $"issuer-{Provider}");

        private static bool Matches(StringMatcher matcher, string text) =>
            matcher switch
            {
                { SafeRegex: { } pattern } => Regex.IsMatch(text, $"^(?:{pattern.Regex})$"),
                { HasPrefix: true } => text.StartsWith(matcher.Prefix, StringComparison.Ordinal),
                _ => text == matcher.Exact,
            };
    }
}
