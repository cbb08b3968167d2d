using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

public sealed class IntentionRulesTests
{
    [Theory]
    [InlineData("{name='*' action='x'},{name='a' action='deny'}", "Sources[1].Action must be set to 'allow' or 'deny'")]
    [InlineData("{action='deny'}", "Sources[0].Name is required")]
    [InlineData("{name='a*'}", "Sources[0].Name: wildcard character '*' cannot be used with partial values")]
    [InlineData("{name='a' peer='*'}", "Sources[0].Peer: cannot use wildcard '*' in peer")]
    [InlineData(
        "{name='a' sameness_group='g' peer='p'}",
        "Sources[0].SamenessGroup: cannot set SamenessGroup and Peer at the same time"
    )]
    [InlineData("{name='a' action='deny'},{name='a' sameness_group='g' action='allow'}", null)]
    [InlineData(
        "{name='a' sameness_group='g' action='deny'},{name='a' sameness_group='g' action='deny'}",
        "Sources[1] defines sameness-group(\"g\") \"a\" more than once"
    )]
    [InlineData("{name='a' legacy_meta{k='v'}}", "Sources[0].LegacyMeta must be omitted")]
    [InlineData("{name='a' action='deny' legacy_id='1' legacy_create_time='2020-01-01T00:00:00Z'}", null)]
    [InlineData("{name='a' action='deny'},{name='a' peer='p' action='deny'}", null)]
    [InlineData(
        "{name='a' peer='p' action='deny'},{name='a' peer='p' action='deny'}",
        "Sources[1] defines peer(\"p\") \"a\" more than once"
    )]
    [InlineData(
        "{name='a' permissions=[{action='deny' http{path_exact='/'} jwt{providers=[{name=''}]}}]}",
        "1 error occurred:\n\t* JWT provider name is required\n\n"
    )]
    public void Sources_are_checked_in_the_order_of_their_precedence(string sources, string? fault) =>
        Assert.Equal(fault, Validate(sources));

    [Theory]
    [InlineData("", "HTTP is required")]
    [InlineData("http{methods=[]}", "HTTP should not be empty")]
    [InlineData("http{path_prefix='v1'}", "HTTP.PathPrefix doesn't start with '/': \"v1\"")]
    [InlineData(
        "http{path_exact='/' path_regex='a'}",
        "HTTP should only contain at most one of PathExact, PathPrefix, or PathRegex"
    )]
    [InlineData("http{header=[{present=true}]}", "HTTP.Header[0] missing required Name field")]
    [InlineData(
        "http{header=[{name='h'}]}",
        "HTTP.Header[0] should only contain one of Present, Exact, Prefix, Suffix, or Regex"
    )]
    [InlineData("http{methods=['fetch']}", "HTTP.Methods contains an invalid method \"FETCH\"")]
    [InlineData("http{methods=['get','GET']}", "HTTP.Methods contains \"GET\" more than once")]
    public void Permission_needs_a_valid_condition(string condition, string fault) =>
        Assert.Equal(
            $"Sources[0].Permissions[0].{fault}",
            Validate($"{{name='a' permissions=[{{action='allow' {condition}}}]}}")
        );

    private static string? Validate(string sources)
    {
        var kind = Assert.IsAssignableFrom<ConfigEntryKind>(
            ConfigEntryKinds.FindWritable(ConfigEntryKinds.ServiceIntentions)
        );
        Assert.True(
            HclTree.TryRead($"name='db'\nsources=[{sources}]".Replace('\'', '"'), out var tree, out var syntax),
            syntax
        );
        Assert.True(ConfigEntryText.TryRead(kind, tree, out var entry, out var fault), fault);
        return kind.Validate(kind.Normalize(entry));
    }
}
