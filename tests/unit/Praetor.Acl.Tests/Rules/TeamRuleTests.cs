using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Xunit;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tests.Rules;

public sealed class TeamRuleTests
{
    [Theory]
    [InlineData("""team "shop" { policy = "write" }""", true)]
    [InlineData("""acl = "write" team "shop" { policy = "read" }""", true)]
    [InlineData("""team "shop" { policy = "read" }""", false)]
    [InlineData("""team "sho" { policy = "write" } team "SHOP" { policy = "write" }""", false)]
    [InlineData("""team_prefix "" { policy = "write" }""", false)]
    [InlineData("""acl = "read" operator = "write" """, false)]
    [InlineData("", false)]
    public void Only_an_exact_rule_or_acl_write_grants_a_team_even_under_default_allow(string rules, bool isAllowed) =>
        Assert.Equal(isAllowed, Parse(rules, allowsByDefault: true).Allows(AclResource.Team, AclAccess.Write, "shop"));

    [Fact]
    public void Management_token_still_allows_everything_and_is_in_no_team()
    {
        var permissions = Parse(BuiltinPolicies.ManagementRules, allowsByDefault: false);

        Assert.True(permissions.AllowsEverything);
        Assert.Empty(permissions.ListSessionTeams("n"));
    }

    [Fact]
    public void Teams_are_sorted_and_omit_denied_and_invalid_names() =>
        Assert.Equal(
            ["a", "b"],
            Parse(
                    """
                    team "b" { policy = "read" }
                    team "a" { policy = "write" }
                    team "c" { policy = "read" }
                    team "c-d" { policy = "read" }
                    """,
                    allowsByDefault: false,
                    """team "c" { policy = "deny" }"""
                )
                .ListSessionTeams("n")
        );

    [Theory]
    [InlineData("""team = "shop" """)]
    [InlineData("""team "shop" { policy = "owner" }""")]
    [InlineData("""team { owner = "ada" }""")]
    public void Invalid_team_key_is_rejected_in_a_new_policy_and_ignored_in_a_stored_one(string team)
    {
        var rules = $"{team}\noperator = \"read\"";

        Assert.NotNull(PolicyParser.ValidateNew(rules));
        Assert.True(Parse(rules, allowsByDefault: false).Allows(AclResource.Operator, AclAccess.Read, ""));
    }

    private static Permissions Parse(string policy, bool allowsByDefault, string other = "")
    {
        Assert.True(PolicyParser.TryParse(policy, out var rules, out var error), error);
        Assert.True(PolicyParser.TryParse(other, out var more, out error), error);
        return new(new RuleSet([.. rules, .. more], allowsByDefault), "a");
    }
}
