using Praetor.Server.Acl.Login.Aws;
using Xunit;

namespace Praetor.Server.Tests.Login;

public sealed class AwsIdentityTests
{
    [Theory]
    [InlineData("admin in entity_tags or entity_tags.admin matches `.*`", false)]
    [InlineData("unlisted in entity_tags or entity_tags.unlisted matches `a`", false)]
    [InlineData("team in entity_tags and entity_tags.admin == ``", true)]
    public void Missing_or_unlisted_tag_is_absent_for_selectors_and_compares_as_empty(string selector, bool matches)
    {
        var identity = new AwsIdentity
        {
            TagNames = ["admin", "team"],
            Tags = [KeyValuePair.Create("team", "a"), KeyValuePair.Create("unlisted", "a")],
        };

        Assert.Equal(matches, identity.Matches(selector, out var fault));
        Assert.Null(fault);
    }
}
