using System.Text.RegularExpressions;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.TestKit.Documentation;
using Xunit;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tests.Rules;

/// <summary>Checks the hand-written page docs/reference/acl-rules.md against the parser and the authorizer.</summary>
public sealed partial class RuleReferenceTests
{
    private static readonly string Page = File.ReadAllText(ReferencePage.GetPath("acl-rules.md"));

    [Fact]
    public void Every_resource_and_level_has_a_row()
    {
        // Intentions have no rule of their own.
        var resources = Enum.GetValues<AclResource>()
            .Where(it => it != AclResource.Intention)
            .Select(it =>
                it.HasNames && it != AclResource.Team ? $"| `{it.Name}`, `{it.Name}_prefix` |" : $"| `{it.Name}` |"
            );
        var levels = Enum.GetNames<RuleLevel>().Select(it => $"| `{it}` |");

        Assert.All(resources.Concat(levels), row => Assert.Contains(row, Page, StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public void Every_example_is_valid_and_has_the_results_in_its_table()
    {
        var checkedCount = 0;
        foreach (Match example in Example().Matches(Page))
        {
            Assert.True(PolicyParser.TryParse(example.Groups["rules"].Value, out var rules, out var error), error);
            Assert.NotEmpty(rules);
            var authorizer = new Permissions(new RuleSet(rules, allowsByDefault: false), "");
            foreach (Match row in ResultRow().Matches(example.Groups["table"].Value))
            {
                var resource = Assert.NotNull(AclNames.ParseResource(row.Groups["resource"].Value));
                var access = Assert.NotNull(AclNames.ParseAccess(row.Groups["access"].Value));
                var isAllowed = authorizer.Allows(resource, access, row.Groups["name"].Value);
                Assert.True(isAllowed == row.Groups["allowed"].Success, row.Value);
                checkedCount++;
            }
        }

        Assert.NotEqual(0, checkedCount);
        Assert.Equal(ResultRow().Count(Page), checkedCount);
    }

    [GeneratedRegex(@"```(hcl|json)(?<rules>[^`]+)```\s*(?<table>(\|.*\n)*)")]
    private static partial Regex Example();

    [GeneratedRegex(@"\| `(?<resource>\w+):(?<access>\w+)` \| (`(?<name>[^`]+)` )?\| ((?<allowed>Allowed)|Denied) \|")]
    private static partial Regex ResultRow();
}
