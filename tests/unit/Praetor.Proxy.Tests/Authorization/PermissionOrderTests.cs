using Envoy.Config.Rbac.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Tls;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Proxy.Tests.Authorization;

/// <summary>
/// Random intentions, in the shape that the agent gives them, meet requests that have several readings.
/// </summary>
public sealed class PermissionOrderTests
{
    private static readonly string[] Paths = ["/a", "/a;x", "/b", "/b;x"];
    private static readonly string[] Groups = ["a", "b", "a,b"];

    /// <summary>Bug: an earlier allow of <c>/a</c> denied <c>/a;x</c>, which a later permission allowed.</summary>
    [Fact]
    public void Added_allow_without_a_JWT_requirement_never_denies_a_request()
    {
        var random = new Random(TestSeeds.Shift(1));
        for (var trial = 0; trial < 1000; trial++)
        {
            var (rules, allowsByDefault) = (GenerateRules(random), random.Next(2) == 0);
            var before = Compile(rules, allowsByDefault);
            rules.Insert(random.Next(rules.Count + 1), new(GenerateMatch(random), Allows: true, NeedsToken: false));
            var after = Compile(rules, allowsByDefault);

            Assert.DoesNotContain(ListRequests(), it => Allows(before, it) && !Allows(after, it));
        }
    }

    [Fact]
    public void First_deny_or_JWT_requirement_covers_every_reading_whatever_follows()
    {
        var random = new Random(TestSeeds.Shift(2));
        for (var trial = 0; trial < 1000; trial++)
        {
            var needsToken = random.Next(2) == 0;
            var first = new Rule(GenerateMatch(random), Allows: needsToken, needsToken);
            var alone = Compile([first], allowsByDefault: true);
            var followed = Compile([first, .. GenerateRules(random)], allowsByDefault: false);

            Assert.DoesNotContain(ListRequests(), it => !Allows(alone, it) && Allows(followed, it));
        }
    }

    private static List<Rule> GenerateRules(Random random) =>
        [
            .. from _ in Enumerable.Range(0, random.Next(1, 5))
            let kind = random.Next(4)
            select new Rule(GenerateMatch(random), Allows: kind > 0, NeedsToken: kind == 1),
        ];

    private static Permission GenerateMatch(Random random)
    {
        var path = new Permission { UrlPath = new() { Path = new() { Exact = Paths[2 * random.Next(2)] } } };
        var header = new Permission
        {
            Header = new()
            {
                Name = "group",
                ExactMatch = Groups[random.Next(2)],
                InvertMatch = random.Next(4) == 0,
            },
        };
        Permission[] matches = [new() { Any = true }, path, header, All([path, header])];
        return matches[random.Next(matches.Length)];
    }

    private static AccessRules Compile(List<Rule> rules, bool allowsByDefault)
    {
        var token = new Permission
        {
            Metadata = new()
            {
                Filter = "envoy.filters.http.jwt_authn",
                Path = { new Envoy.Type.Matcher.V3.MetadataMatcher.Types.PathSegment { Key = "provider" } },
                Value = new() { StringMatch = new() { Exact = "issuer" } },
            },
        };
        var policy = new Policy { Principals = { new Principal { Any = true } } };
        List<Permission> earlier = [];
        foreach (var rule in rules)
        {
            var first = All([rule.Match, .. earlier]);
            if (rule.NeedsToken)
            {
                policy.Permissions.Add(All([first, allowsByDefault ? new Permission { NotRule = token } : token]));
            }
            else if (rule.Allows != allowsByDefault)
            {
                policy.Permissions.Add(first);
            }

            earlier.Insert(0, new Permission { NotRule = rule.Match });
        }

        var action = allowsByDefault ? RBAC.Types.Action.Deny : RBAC.Types.Action.Allow;
        return new AccessRules(new RBAC { Action = action, Policies = { ["p"] = policy } });
    }

    private static Permission All(Permission[] all) =>
        all is [var only] ? only : new() { AndRules = new() { Rules = { all } } };

    private static IEnumerable<RequestAttributes> ListRequests() =>
        from path in Paths
        from groups in Groups
        select new RequestAttributes("GET", path, new HeaderDictionary { ["group"] = groups });

    private static bool Allows(AccessRules rules, RequestAttributes request) =>
        rules.Authorize(new DownstreamIdentity("web", null), "db", request) is null;

    private sealed record Rule(Permission Match, bool Allows, bool NeedsToken);
}
