using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

public sealed class SamenessGroupTextTests
{
    [Theory]
    [InlineData("default", true)]
    [InlineData("shop", false)]
    public void Group_may_name_only_the_default_partition(string partition, bool isAccepted)
    {
        Assert.True(HclTree.TryRead($"name = \"all\", partition = \"{partition}\"", out var text, out _));
        var kind = ConfigEntryKinds.Get(ConfigEntryKinds.SamenessGroup);

        Assert.Equal(isAccepted, ConfigEntryText.TryRead(kind, text, out _, out _));
    }
}
