using System.Text.RegularExpressions;
using Envoy.Config.Rbac.V3;
using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.TestKit;
using Praetor.Xds.Authorization;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Authorization;

/// <summary>
/// The rules, evaluated as Envoy does, against a naive reading of intentions. A caller that takes an unusual way may
/// lose permissions, and gains none.
/// </summary>
public sealed class RbacRulesTests
{
    private static readonly string[] Callers = ["web", "web2", "a.b", "axb", "w+"];
    private static readonly string[] Paths = ["/", "/a", "/a/b", "/b"];
    private static readonly string[] Methods = ["GET", "PUT"];
    private static readonly string[] Providers = ["one", "two"];
    private static readonly string[] Roles = ["admin", "guest"];
    private static readonly string[] Patterns = ["/a.*", "/[ab]", "a"];
    private static readonly string[] HeaderNames = ["x-one", "x-two"];
    private static readonly string[] HeaderValues = ["a", "A", "ab", "b"];
    private static readonly string[] Actions = ["allow", "deny"];

    // The empty name is this cluster. The listener does not trust the last peer, so no request comes from it.
    private static readonly string[] Peers = ["", "", "east", "west", "stranger"];
    private static readonly CallerPatterns Patterned = new(
        "td.consul",
        new([new("east", "tdeast.consul", "default", ["root"]), new("west", "tdwest.consul", "", ["root"])])
    );

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void Rules_decide_each_request_as_the_intentions_do(bool allowsByDefault, bool isHttp)
    {
        var issuers = isHttp ? Providers.ToDictionary(it => it, it => $"issuer-{it}") : null;
        foreach (var seed in TestSeeds.Range(0, 300))
        {
            var random = new Random(seed);
            var intentions = Some(random, 8, () => GenerateIntention(random));
            var rules = new Rendering<RBAC>(context =>
                new RbacRules(context, "", issuers).Build(intentions, Patterned)
            ).In(allowsByDefault);
            Assert.Null(EnvoyRules.Validate(rules, unpacks: true));
            foreach (var request in Some(random, 60, () => GenerateRequest(random, isHttp)))
            {
                var fits = rules.Policies.Values.Any(it =>
                    it.Principals.Any(request.Fits) && it.Permissions.Any(request.Fits)
                );
                var (expected, allows) = (
                    Allows(intentions, request, allowsByDefault, isHttp),
                    fits == (rules.Action == RBAC.Types.Action.Allow)
                );
                var isUsual = request.IsForwarded == (isHttp && request.Peer.Length > 0) && !request.HasDnsName;
                Assert.True(
                    isUsual ? expected == allows : expected || !allows,
                    $"seed {seed}: {request} under {rules}"
                );
            }
        }
    }

    /// <summary>Bug: each invalid expression was charged the highest cost, which used up the budget.</summary>
    [Fact]
    public void Invalid_expressions_of_many_sources_do_not_deny_another_source()
    {
        List<Intention> intentions =
        [
            .. Enumerable.Range(0, 100).Select(it => Allowing($"bad{it}", "/(?!x).*")),
            Allowing("good", "/a.*"),
        ];

        var rules = new Rendering<RBAC>(context =>
            new RbacRules(context, "", new Dictionary<string, string>()).Build(intentions, Patterned)
        ).In(false);

        Assert.Contains("svc/good", $"{Assert.Single(rules.Policies.Values)}", StringComparison.Ordinal);

        static Intention Allowing(string source, string pattern) =>
            new()
            {
                SourceName = source,
                Permissions =
                [
                    new()
                    {
                        Action = "allow",
                        Http = new() { PathRegex = pattern },
                    },
                ],
            };
    }

    /// <summary>Bug: behind Envoy a peer passed as any service, and as the gateway whose header is believed.</summary>
    [Theory]
    [InlineData(false, "spiffe://td.consul/ns/default/dc/dc1/svc/web")]
    [InlineData(false, "spiffe://tdeast.consul/ns/default/dc/dc1/svc/web")]
    [InlineData(true, "spiffe://td.consul/ns/default/dc/dc1/svc/web")]
    [InlineData(true, "spiffe://td.consul/gateway/mesh/dc/dc1")]
    public void Peer_gains_no_access_from_an_additional_name_in_its_leaf_certificate(bool isHttp, string name)
    {
        Intention local = new() { SourceName = "web", Action = "allow" };
        var rules = new Rendering<RBAC>(context =>
            new RbacRules(context, "", isHttp ? new Dictionary<string, string>() : null).Build(
                [local, local with { SourcePeer = "east" }],
                Patterned
            )
        ).In(false);

        var forged = GenerateRequest(new Random(1), isHttp) with
        {
            Peer = "west",
            IsForwarded = false,
            HasDnsName = false,
            FurtherName = name,
        };

        Assert.DoesNotContain(Assert.Single(rules.Policies.Values).Principals, forged.Fits);
    }

    [Theory]
    [InlineData("Subject=\"\";URI=EAST", true)]
    [InlineData("Subject=\"CN=a\\\"b,O=c\";URI=EAST,By=y", true)]
    [InlineData("Subject=\"\";URI=WEST;URI=EAST", false)]
    [InlineData("Subject=\"\";URI=WEST;DNS=a;URI=EAST", false)]
    [InlineData("Subject=\"CN=a\\;URI=EAST,O=c\";URI=WEST", false)]
    [InlineData("Subject=\"CN=a\\\"\\;URI=EAST,O=c\";URI=WEST", false)]
    public void Header_names_only_the_identity_that_the_gateway_has_verified(string fields, bool isOfEast)
    {
        var header = $"By=spiffe://td.consul/gateway/mesh/dc/dc1;Hash=0a;Cert=\"a%0A\";Chain=\"a%0A\";{fields}"
            .Replace("EAST", "spiffe://tdeast.consul/ns/default/dc/dc1/svc/web", StringComparison.Ordinal)
            .Replace("WEST", "spiffe://tdwest.consul/ns/default/dc/dc1/svc/web", StringComparison.Ordinal);

        var principal = Patterned.ByHeader(new() { SourceName = "web", SourcePeer = "east" }, restricts: false);

        Assert.Equal(isOfEast, IsWhole(principal.Header.StringMatch.SafeRegex.Regex, header));
    }

    private static bool Allows(List<Intention> intentions, Request request, bool allowsByDefault, bool isHttp)
    {
        var first = intentions.Find(it =>
            it.SourcePeer == request.Peer && (it.SourceName == "*" || it.SourceName == request.Caller)
        );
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
            jwt is null
            || (
                isHttp
                && jwt.Providers!.Any(it =>
                    it.Name == request.Provider && it.VerifyClaims!.All(claim => claim.Value == request.Role)
                )
            );

        bool Fits(HttpPermissionMatch http) =>
            (http.PathExact.Length == 0 || request.Path == http.PathExact)
            && request.Path.StartsWith(http.PathPrefix, StringComparison.Ordinal)
            && (http.Methods is not { Count: > 0 } || http.Methods.Contains(request.Method))
            && IsWhole(http.PathRegex.Length > 0 ? http.PathRegex : ".*", request.Path)
            && http.Header!.All(it => Holds(it, request.FindHeader(it.Name)));
    }

    /// <summary>
    /// A header that is absent has no value to compare, so only an inverted test for its presence holds.
    /// </summary>
    private static bool Holds(HeaderMatch header, string? value)
    {
        if (value is null || header.Present)
        {
            return header.Present && value is null == header.Invert;
        }

        var comparison = header.IgnoreCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        var fits =
            (header.Exact.Length == 0 || value.Equals(header.Exact, comparison))
            && value.StartsWith(header.Prefix, comparison)
            && value.EndsWith(header.Suffix, comparison)
            && value.Contains(header.Contains, comparison)
            && (header.Regex.Length == 0 || IsWhole(header.Regex, value));
        return fits != header.Invert;
    }

    private static bool IsWhole(string pattern, string text) => Regex.IsMatch(text, $"^(?:{pattern})$");

    private static Intention GenerateIntention(Random random)
    {
        var permissions = random.Next(2) == 0 ? [] : Some(random, 4, () => GeneratePermission(random));
        return new Intention
        {
            SourceName = random.Next(4) == 0 ? "*" : Pick(random, Callers),
            SourcePeer = Pick(random, Peers),
            Action = permissions.Count > 0 ? "" : Pick(random, Actions),
            Permissions = permissions,
            Jwt = GenerateJwt(random),
        };
    }

    private static PermissionRule GeneratePermission(Random random)
    {
        var kind = random.Next(5);
        return new PermissionRule
        {
            Action = Pick(random, Actions),
            Jwt = GenerateJwt(random),
            Http = new HttpPermissionMatch
            {
                PathExact = kind == 0 ? Pick(random, Paths) : "",
                PathPrefix = kind == 1 ? Pick(random, Paths) : "",
                PathRegex = kind == 2 ? Pick(random, Patterns) : "",
                Methods = Some(random, 2, () => Pick(random, Methods)),
                Header = Some(random, random.Next(3), () => GenerateHeader(random)),
            },
        };
    }

    private static HeaderMatch GenerateHeader(Random random)
    {
        var (kind, value) = (random.Next(6), Pick(random, HeaderValues));
        return new HeaderMatch
        {
            Name = Pick(random, HeaderNames),
            Exact = kind == 0 ? value : "",
            Prefix = kind == 1 ? value : "",
            Suffix = kind == 2 ? value : "",
            Contains = kind == 3 ? value : "",
            Regex = kind == 4 ? $"{value}.?" : "",
            Present = kind == 5,
            IgnoreCase = kind < 4 && random.Next(2) == 0,
            Invert = random.Next(3) == 0,
        };
    }

    private static JwtRequirement? GenerateJwt(Random random) =>
        random.Next(4) > 0
            ? null
            : new JwtRequirement
            {
                Providers =
                [
                    .. random
                        .GetItems(Providers, random.Next(1, 3))
                        .Select(it => new RequiredJwtProvider
                        {
                            Name = it,
                            VerifyClaims = Some(
                                random,
                                2,
                                () => new RequiredClaim { Path = ["user", "role"], Value = Pick(random, Roles) }
                            ),
                        }),
                ],
            };

    private static Request GenerateRequest(Random random, bool isHttp) =>
        new(Pick(random, Callers), Pick(random, Paths), Pick(random, Methods), Pick(random, [.. Providers, "none"]))
        {
            Role = Pick(random, Roles),
            Peer = Pick(random, Peers[..^1]),
            IsForwarded = isHttp && random.Next(2) == 0,
            HasDnsName = random.Next(4) == 0,
            Headers = Some(random, 4, () => (Pick(random, HeaderNames), Pick(random, HeaderValues))),
        };

    private static string Pick(Random random, string[] all) => all[random.Next(all.Length)];

    private static List<T> Some<T>(Random random, int most, Func<T> make) =>
        [.. Enumerable.Range(0, random.Next(most + 1)).Select(_ => make())];

    /// <summary>A request whose token, if any, the provider has verified.</summary>
    private sealed record Request(string Caller, string Path, string Method, string Provider)
    {
        /// <summary>The token's claim <c>user.role</c>.</summary>
        public required string Role { get; init; }

        public required string Peer { get; init; }

        /// <summary>
        /// Whether it comes from the mesh gateway. If not, the caller has forged the gateway's header.
        /// </summary>
        public required bool IsForwarded { get; init; }

        public required bool HasDnsName { get; init; }

        /// <summary>
        /// A second URI or a DNS name, which a peer has signed itself. Envoy matches a principal with each.
        /// </summary>
        public string? FurtherName { get; init; }

        private string Id => $"spiffe://td{Peer}.consul/ns/default/dc/dc1/svc/{Caller}";

        public required List<(string Name, string Value)> Headers { get; init; }

        /// <summary>Envoy joins the values of a repeated header.</summary>
        public string? FindHeader(string name) =>
            name == ":method" ? Method
            : name == CallerPatterns.HeaderName
                ? $"By=x;URI={(IsForwarded ? Id : "spiffe://tdeast.consul/ns/default/dc/dc1/svc/web")}{(HasDnsName ? ";DNS=a.test" : "")},By=y"
            : Headers.FindAll(it => it.Name == name) is [_, ..] all ? string.Join(',', all.Select(it => it.Value))
            : null;

        public bool Fits(Principal principal) =>
            principal switch
            {
                { AndIds: { } all } => all.Ids.All(Fits),
                { OrIds: { } some } => some.Ids.Any(Fits),
                { NotId: { } not } => !Fits(not),
                { Metadata: { } claim } => Has(claim),
                { Header: { } header } => Has(header),
                _ => Matches(
                    principal.Authenticated.PrincipalName,
                    IsForwarded ? "spiffe://td.consul/gateway/mesh/dc/dc1" : Id
                ) || (FurtherName is { } name && Matches(principal.Authenticated.PrincipalName, name)),
            };

        public bool Fits(Permission permission) =>
            permission switch
            {
                { AndRules: { } all } => all.Rules.All(Fits),
                { OrRules: { } some } => some.Rules.Any(Fits),
                { NotRule: { } not } => !Fits(not),
                { Metadata: { } claim } => Has(claim),
                { UrlPath: { } path } => Matches(path.Path, Path),
                { Header: { } header } => Has(header),
                _ => permission.Any,
            };

        private bool Has(HeaderMatcher header)
        {
            if (FindHeader(header.Name) is not { } value)
            {
                return header.PresentMatch && header.InvertMatch;
            }

            var matcher = header switch
            {
                { HasExactMatch: true } => new() { Exact = header.ExactMatch },
                { HasPrefixMatch: true } => new() { Prefix = header.PrefixMatch },
                { HasSuffixMatch: true } => new() { Suffix = header.SuffixMatch },
                { SafeRegexMatch: { } pattern } => new() { SafeRegex = pattern },
                _ => header.StringMatch,
            };
            return (header.PresentMatch || Matches(matcher, value)) != header.InvertMatch;
        }

        private bool Has(MetadataMatcher claim) =>
            claim.Path[0].Key == JwtProviders.FormatPayloadKey(Provider)
            && claim.Path.Skip(1).Select(it => it.Key).ToList() switch
            {
                ["iss"] => Matches(claim.Value.StringMatch, $"issuer-{Provider}"),
                ["user", "role"] => Matches(claim.Value.StringMatch, Role),
                _ => false,
            };

        private static bool Matches(StringMatcher matcher, string text)
        {
            var comparison = matcher.IgnoreCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
            return matcher switch
            {
                { SafeRegex: { } pattern } => IsWhole(pattern.Regex, text),
                { HasPrefix: true } => text.StartsWith(matcher.Prefix, comparison),
                { HasSuffix: true } => text.EndsWith(matcher.Suffix, comparison),
                { HasContains: true } => text.Contains(matcher.Contains, comparison),
                _ => text.Equals(matcher.Exact, comparison),
            };
        }
    }
}
