using Envoy.Config.Rbac.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Tls;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Proxy.Tests.Authorization;

public sealed class AccessRulesTests
{
    private static readonly string[] Names = ["a", "b", "ab"];

    /// <summary>
    /// The rules decide the caller first and fold constants. The model walks the whole tree for each request.
    /// </summary>
    [Fact]
    public void Random_rules_decide_as_a_naive_model()
    {
        var random = new Random(TestSeeds.Shift(1));
        for (var trial = 0; trial < 1000; trial++)
        {
            var rbac = new RBAC { Action = random.Next(2) == 0 ? RBAC.Types.Action.Allow : RBAC.Types.Action.Deny };
            for (var count = random.Next(3); count > 0; count--)
            {
                rbac.Policies[$"{count}"] = new Policy
                {
                    Principals = { Several(() => GeneratePrincipal(random, 3), random) },
                    Permissions = { Several(() => GeneratePermission(random, 3), random) },
                };
            }

            var rules = new AccessRules(rbac);
            foreach (var caller in Names.Select(static it => new DownstreamIdentity(it, null)))
            {
                foreach (var (path, header) in Names.SelectMany(static path => Names.Select(header => (path, header))))
                {
                    var request = new RequestAttributes("GET", $"{path}?a", new HeaderDictionary { ["x"] = header });
                    var matches = rbac.Policies.Values.Any(it =>
                        it.Principals.Any(who => Holds(who, caller.Uri, header))
                        && it.Permissions.Any(what => Holds(what, path))
                    );
                    Assert.Equal(
                        matches == (rbac.Action == RBAC.Types.Action.Allow),
                        rules.Authorize(caller, "db", request) is null
                    );
                }
            }
        }
    }

    /// <summary>Bug: the joined values began with the required prefix, so the second value passed.</summary>
    [Theory]
    [InlineData(true, "shop-1", "bank")]
    [InlineData(false, "shop-1", "shop-2")]
    [InlineData(false, "shop-1 (one, two)")]
    public void Inverted_deny_checks_each_value_of_a_repeated_header(bool isDenied, params string[] values)
    {
        var header = new Permission
        {
            Header = new()
            {
                Name = "tenant",
                PrefixMatch = "shop-",
                InvertMatch = true,
            },
        };
        var policy = new Policy { Principals = { new Principal { Any = true } }, Permissions = { header } };
        var rules = new AccessRules(new RBAC { Action = RBAC.Types.Action.Deny, Policies = { ["p"] = policy } });
        var request = new RequestAttributes("GET", "/", new HeaderDictionary { ["tenant"] = string.Join(',', values) });

        Assert.Equal(isDenied, rules.Authorize(new DownstreamIdentity("web", null), "db", request) is not null);
    }

    /// <summary>The request has the values "admin" and "guest", and the rule names "admin".</summary>
    [Theory]
    [InlineData("DENY", false, false)]
    [InlineData("DENY", false, true)]
    [InlineData("DENY", true, false)]
    [InlineData("ALLOW", false, false)]
    [InlineData("ALLOW", false, true)]
    [InlineData("ALLOW", true, false)]
    [InlineData("ALLOW", true, true)]
    [InlineData("DENY", true, true)]
    public void Repeated_header_is_denied_if_one_of_its_values_is(string action, bool negates, bool inverts)
    {
        var header = new Permission
        {
            Header = new()
            {
                Name = "role",
                ExactMatch = "admin",
                InvertMatch = inverts,
            },
        };
        var policy = new Policy
        {
            Principals = { new Principal { Any = true } },
            Permissions = { negates ? new Permission { NotRule = header } : header },
        };
        var rules = new AccessRules(
            new RBAC { Action = Enum.Parse<RBAC.Types.Action>(action, ignoreCase: true), Policies = { ["p"] = policy } }
        );
        var request = new RequestAttributes("GET", "/", new HeaderDictionary { ["role"] = "admin,guest" });

        Assert.NotNull(rules.Authorize(new DownstreamIdentity("web", null), "db", request));
    }

    /// <summary>Evaluating the rules allocates, and finding the earlier result does not.</summary>
    [Fact]
    public void Second_connection_of_a_caller_does_not_evaluate_the_rules_again()
    {
        var rules = new AccessRules(new RBAC { Action = RBAC.Types.Action.Deny });
        var (first, second) = (new DownstreamIdentity("web", null), new DownstreamIdentity("web", null));
        Assert.Null(rules.Authorize(first, "db", RequestAttributes.None));

        var before = GC.GetAllocatedBytesForCurrentThread();
        rules.Authorize(second, "db", RequestAttributes.None);

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    private static List<T> Several<T>(Func<T> one, Random random) =>
        [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => one())];

    private static Principal GeneratePrincipal(Random random, int depth) =>
        random.Next(depth == 0 ? 3 : 6) switch
        {
            0 => new() { Any = true },
            1 => new()
            {
                Authenticated = new() { PrincipalName = new() { SafeRegex = new() { Regex = Names[random.Next(3)] } } },
            },
            2 => new()
            {
                Header = new() { Name = "X", ExactMatch = Names[random.Next(3)] },
            },
            3 => new() { NotId = GeneratePrincipal(random, depth - 1) },
            4 => new() { AndIds = new() { Ids = { Several(() => GeneratePrincipal(random, depth - 1), random) } } },
            _ => new() { OrIds = new() { Ids = { Several(() => GeneratePrincipal(random, depth - 1), random) } } },
        };

    private static Permission GeneratePermission(Random random, int depth) =>
        random.Next(depth == 0 ? 2 : 5) switch
        {
            0 => new() { Any = true },
            1 => new() { UrlPath = new() { Path = new() { Exact = Names[random.Next(3)] } } },
            2 => new() { NotRule = GeneratePermission(random, depth - 1) },
            3 => new()
            {
                AndRules = new() { Rules = { Several(() => GeneratePermission(random, depth - 1), random) } },
            },
            _ => new() { OrRules = new() { Rules = { Several(() => GeneratePermission(random, depth - 1), random) } } },
        };

    private static bool Holds(Principal rule, string caller, string header) =>
        rule.Any
        || rule.Authenticated?.PrincipalName.SafeRegex.Regex == caller
        || rule.Header?.ExactMatch == header
        || (rule.NotId is { } other && !Holds(other, caller, header))
        || rule.AndIds?.Ids.All(it => Holds(it, caller, header)) == true
        || rule.OrIds?.Ids.Any(it => Holds(it, caller, header)) == true;

    private static bool Holds(Permission rule, string path) =>
        rule.Any
        || rule.UrlPath?.Path.Exact == path
        || (rule.NotRule is { } other && !Holds(other, path))
        || rule.AndRules?.Rules.All(it => Holds(it, path)) == true
        || rule.OrRules?.Rules.Any(it => Holds(it, path)) == true;
}
