using System.Text;
using CsCheck;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Acl;
using Xunit;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tests.Rules;

public sealed class AuthorizerTests
{
    private static readonly string[] WeakestFirst = ["read", "list", "write", "deny"];
    private static readonly AclAccess[] Accesses = Enum.GetValues<AclAccess>();

    // Rules have names of up to three letters from "aé". With a third letter and a fourth place, these are names of
    // every kind that rules can tell apart.
    private static readonly string[] Names = [.. NamesUpTo(4)];

    private static readonly Gen<Written[]> Policies = Gen.Select(
        Gen.String[Gen.Char["aé"], 0, 3],
        Gen.Bool,
        Gen.Int[0, 3].Select(at => WeakestFirst[at]),
        (name, isPrefix, level) => new Written(name, isPrefix, level)
    ).Array[0, 10];

    [Fact]
    public void Every_decision_equals_that_of_a_naive_matcher() =>
        Gen.Select(Policies, Gen.Bool)
            .Sample(
                (rules, byDefault) =>
                {
                    var permissions = BuildPermissions(
                        byDefault,
                        [.. rules.Select((rule, at) => at % 2 == 0 ? rule.Hcl : rule.Json)]
                    );
                    foreach (var access in Accesses)
                    {
                        var allowed = Names.Where(name => Naive(rules, access, name) ?? byDefault).ToHashSet();
                        Assert.Equal(
                            allowed,
                            Names.Where(name => permissions.Allows(AclResource.Key, access, name)).ToHashSet()
                        );
                        Assert.Equal(allowed.Count > 0, permissions.AllowsAny(AclResource.Key, access));
                        foreach (var prefix in NamesUpTo(3))
                        {
                            Assert.Equal(
                                Names
                                    .Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
                                    .All(allowed.Contains),
                                permissions.AllowsPrefix(AclResource.Key, access, Encoding.UTF8.GetBytes(prefix))
                            );
                        }

                        Assert.Equal(allowed.Contains("aé"), permissions.Explain(AclResource.Key, access, "aé").Allow);
                        Assert.Equal(byDefault, permissions.Allows(AclResource.Node, access, "a"));
                    }
                },
                iter: 1000
            );

    [Theory]
    [InlineData("", true, "acl:read:", false)]
    [InlineData("", true, "operator:write:", true)]
    [InlineData("operator = 'write'", false, "mesh:write:", true)]
    [InlineData("operator = 'read'", true, "peering:write:", false)]
    [InlineData("operator = 'write' | mesh = 'read'", false, "mesh:write:", false)]
    [InlineData("operator = 'write'", false, "keyring:read:", false)]
    [InlineData("acl = 'write' | acl = 'deny'", true, "acl:read:", false)]
    [InlineData("acl = 'write' | acl = 'read'", false, "acl:write:ignored", true)]
    [InlineData("service 'a' { policy = 'write' }", false, "intention:read:a", true)]
    [InlineData("service 'a' { policy = 'write' }", true, "intention:write:a", false)]
    [InlineData("service 'a' { policy = 'deny' }", true, "intention:read:a", false)]
    [InlineData(
        "service 'a' { policy = 'deny' } | service 'a' { policy = 'read' intentions = 'write' }",
        false,
        "intention:write:a",
        true
    )]
    [InlineData("service 'a' { policy = 'read' }", false, "intention:read:*", true)]
    [InlineData("service_prefix '' { policy = 'read' intentions = 'write' }", false, "intention:write:*", true)]
    [InlineData(
        "service_prefix '' { policy = 'read' intentions = 'write' } service 'a' { policy = 'write' }",
        true,
        "intention:write:*",
        false
    )]
    [InlineData("service 'a' { policy = 'read' }", false, "service:read:A", false)]
    [InlineData("NODE_prefix 'a' { Policy = 'Read' }", false, "node:read:ab", true)]
    [InlineData("event = { 'a' = { policy = 'write' } }", false, "event:write:a", true)]
    [InlineData("{'query':[{'a':[{'policy':'write'}]}]}", false, "query:write:a", true)]
    [InlineData("{'agent':{'a':{'policy':'deny'}},'agent':{'b':{'policy':'read'}}}", true, "agent:read:a", false)]
    [InlineData(
        "session 'a' { policy = 'deny' } session = [{ b = { policy = 'read' } }]",
        true,
        "session:read:a",
        false
    )]
    [InlineData("namespace 'x' { acl = 'write' } identity 'a' { policy = 'write' }", false, "acl:write:", false)]
    public void Resources_have_the_rules_of_Consul(string policies, bool byDefault, string query, bool expected)
    {
        var parts = query.Split(':');
        var permissions = BuildPermissions(byDefault, policies.Replace('\'', '"').Split('|'));

        Assert.Equal(
            expected,
            permissions.Allows(Enum.Parse<AclResource>(parts[0], true), Enum.Parse<AclAccess>(parts[1], true), parts[2])
        );
    }

    /// <summary>Bug: a token that may write all services except <c>pay</c> registered <c>PAY</c>.</summary>
    [Theory]
    [InlineData("service 'pay' { policy = 'deny' }", "service:write:PAY", false)]
    [InlineData("service 'pay' { policy = 'deny' }", "service:read:Pay", false)]
    [InlineData("service 'pay' { policy = 'deny' }", "intention:write:PAY", false)]
    [InlineData("service 'pay' { policy = 'deny' }", "service:write:PAYS", true)]
    [InlineData("service 'PAY' { policy = 'deny' }", "service:write:pay", false)]
    [InlineData("service 'pay' { policy = 'read' }", "service:write:PAY", false)]
    [InlineData("service 'pay' { policy = 'read' }", "service:read:PAY", true)]
    [InlineData("service 'pay' { policy = 'deny' } service 'PAY' { policy = 'write' }", "service:write:PAY", true)]
    [InlineData("service 'pay' { policy = 'deny' } service 'PAY' { policy = 'write' }", "service:write:Pay", false)]
    [InlineData("service_prefix 'pay' { policy = 'deny' }", "service:write:PAY-eu", false)]
    [InlineData("service 'kiosk' { policy = 'deny' }", "service:write:\u212aiosk", false)]
    [InlineData("service 'kiosk' { policy = 'deny' }", "service:write:k\u0130osk", false)]
    [InlineData("node 'büro' { policy = 'deny' }", "node:write:BÜRO", false)]
    [InlineData("session 'db' { policy = 'deny' }", "session:write:DB", false)]
    [InlineData("query 'db' { policy = 'deny' }", "query:write:DB", false)]
    [InlineData("key 'db' { policy = 'deny' }", "key:write:DB", true)]
    [InlineData("event 'db' { policy = 'deny' }", "event:write:DB", true)]
    public void Rule_that_denies_applies_to_every_spelling_of_a_catalog_name(string rules, string query, bool expected)
    {
        var parts = query.Split(':');
        var (resource, access) = (Enum.Parse<AclResource>(parts[0], true), Enum.Parse<AclAccess>(parts[1], true));
        rules = rules.Replace('\'', '"');

        Assert.Equal(expected, BuildPermissions(true, rules).Allows(resource, access, parts[2]));
        Assert.Equal(
            expected,
            BuildPermissions(false, BuiltinPolicies.ManagementRules, rules).Allows(resource, access, parts[2])
        );
    }

    [Theory]
    [InlineData("WIN-1", true)]
    [InlineData("win-1", false)]
    public void Grant_with_capitals_applies_only_to_its_own_spelling(string node, bool expected) =>
        Assert.Equal(
            expected,
            BuildPermissions(false, """node_prefix "WIN-" { policy = "write" } node_prefix "" { policy = "read" }""")
                .Allows(AclResource.Node, AclAccess.Write, node)
        );

    [Fact]
    public void Denial_and_explanation_name_the_rule_for_the_other_spelling()
    {
        var name = new string('a', 300);
        var permissions = BuildPermissions(true, $$"""service "P{{name}}" { policy = "deny" }""");

        Assert.Contains(
            $"on \"p{name}\". The rule for \"P{name}\" applies to every spelling",
            permissions.RequireServiceWrite($"p{name}")?.Text,
            StringComparison.Ordinal
        );
        Assert.EndsWith($"on \"P{name}\"", permissions.RequireServiceWrite($"P{name}")?.Text, StringComparison.Ordinal);
        Assert.StartsWith(
            $"The rule service \"P{name}\" (deny)",
            permissions.Explain(AclResource.Service, AclAccess.Write, $"p{name}").Reason,
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: the token of a monitoring system read the private key of a gateway.</summary>
    [Theory]
    [InlineData("operator = 'read'", false, false)]
    [InlineData("operator = 'write'", false, true)]
    [InlineData("operator = 'read' | mesh = 'read'", false, true)]
    [InlineData("operator = 'write' | mesh = 'deny'", false, false)]
    [InlineData("mesh = 'write'", false, true)]
    [InlineData("", false, false)]
    [InlineData("operator = 'read'", true, true)]
    [InlineData("operator = 'deny'", true, false)]
    public void Operator_read_alone_does_not_read_an_inline_certificate(
        string policies,
        bool byDefault,
        bool expected
    ) =>
        Assert.Equal(
            expected,
            BuildPermissions(byDefault, policies.Replace('\'', '"').Split('|'))
                .RequireEntryRead("inline-certificate", "shop")
                is null
        );

    [Fact]
    public void Management_allows_everything_unless_another_policy_denies_something()
    {
        Assert.True(BuildPermissions(false, BuiltinPolicies.ManagementRules).AllowsEverything);
        Assert.False(BuildPermissions(true, BuiltinPolicies.ReadOnlyRules).AllowsEverything);
        Assert.False(BuildPermissions(true).AllowsEverything);
        Assert.False(
            BuildPermissions(true, BuiltinPolicies.ManagementRules, """key "a" { policy = "deny" }""")
                .Allows(AclResource.Key, AclAccess.Read, "a")
        );
    }

    [Fact]
    public void Long_name_is_compared_whole()
    {
        var name = new string('é', 1000);
        var permissions = BuildPermissions(true, new Written(name, false, "deny").Hcl);

        Assert.False(permissions.Allows(AclResource.Key, AclAccess.Read, name));
        Assert.True(permissions.Allows(AclResource.Key, AclAccess.Read, name + "x"));
    }

    [Fact]
    public void Name_of_an_identity_cannot_add_rules() =>
        Assert.False(
            BuildPermissions(false, PolicyTemplate.Node.Render("a\" { policy = \"read\" } acl = \"write\" node \"b"))
                .Allows(AclResource.Acl, AclAccess.Read, "")
        );

    [Fact]
    public void Explanation_names_the_rule_its_policy_and_its_role()
    {
        var permissions = BuildPermissions(
            false,
            """key_prefix "" { policy = "write" }""",
            """key_prefix "fo" { policy = "read" } key "x" { policy = "deny" }"""
        );
        var explained = permissions.Explain(AclResource.Key, AclAccess.Write, "foo");

        Assert.Equal(
            """The rule key_prefix "fo" (read) of policy "p1" of role "ops" does not allow key:write on "foo".""",
            explained.Reason
        );
        Assert.Equal([("p1", true), ("p0", false)], explained.Rules?.Select(rule => (rule.SourceName, rule.Decides)));
        Assert.Contains(
            "default policy does not allow operator:read.",
            permissions.Explain(AclResource.Operator, AclAccess.Read, "").Reason,
            StringComparison.Ordinal
        );
    }

    private static Permissions BuildPermissions(bool allowsByDefault, params string[] policies) =>
        new(new RuleSet(policies.SelectMany(Parse), allowsByDefault), "accessor")
        {
            Token = AclToken.Empty,
            Sources =
            [
                .. policies.Select(
                    (text, at) =>
                        new RuleSource("policy", $"p{at}")
                        {
                            Text = text,
                            Role = new AclRole { ID = "1", Name = "ops" },
                        }
                ),
            ],
        };

    private static IReadOnlyList<Rule> Parse(string text)
    {
        Assert.True(PolicyParser.TryParse(text, out var rules, out var error), error);
        return rules;
    }

    private static bool? Naive(Written[] rules, AclAccess access, string name)
    {
        var level = rules
            .Where(rule => rule.IsPrefix ? name.StartsWith(rule.Name, StringComparison.Ordinal) : name == rule.Name)
            .MaxBy(rule => (!rule.IsPrefix, rule.Name.Length, Array.IndexOf(WeakestFirst, rule.Level)))
            ?.Level;
        return level is null
            ? null
            : level != "deny" && Array.IndexOf(WeakestFirst, level) >= Array.IndexOf(WeakestFirst, access.Name);
    }

    private static IEnumerable<string> NamesUpTo(int length) =>
        length == 0 ? [""] : NamesUpTo(length - 1).SelectMany(rest => "abé".Select(first => first + rest)).Append("");

    private sealed record Written(string Name, bool IsPrefix, string Level)
    {
        public string Hcl => $$"""{{Kind}} "{{Name}}" { policy = "{{Level}}" }""";

        public string Json => $$"""{ "{{Kind}}": { "{{Name}}": { "policy": "{{Level}}" } } }""";

        private string Kind => IsPrefix ? "key_prefix" : "key";
    }
}
