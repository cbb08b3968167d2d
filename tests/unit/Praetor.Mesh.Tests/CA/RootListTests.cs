using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Mesh.Tests.CA;

public sealed class RootListTests
{
    [Theory]
    [InlineData(6, "old new")]
    [InlineData(7, "new")]
    public void Replaced_root_stays_for_two_lifetimes_of_a_leaf(int hours, string kept)
    {
        var rotation = DateTimeOffset.UnixEpoch.AddDays(1);
        var first = RootList.WithActive([], new CARoot { ID = "old" }, DateTimeOffset.UnixEpoch);
        var both = RootList.WithActive(first, new CARoot { ID = "new" }, rotation);

        var pruned = RootList.Pruned(both, TimeSpan.FromHours(3), rotation.AddHours(hours));

        Assert.Equal(kept, string.Join(' ', pruned.Select(static root => root.Value.ID)));
        Assert.Equal("new", Assert.Single(pruned, static root => root.Value.Active).Value.ID);
    }
}
