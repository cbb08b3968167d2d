using Praetor.Agent.Local;
using Praetor.Agent.Tests.AntiEntropy;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Agent.Tests.Local;

public sealed class LocalIndexTests
{
    private static readonly string[] Ids = ["web", "Web", "WEB", "db", "k", "\u212a"];

    [Fact]
    public void Lookups_equal_a_filter_of_all_entries()
    {
        var random = new Random(1);
        var view = LocalView.Empty;
        for (var step = 0; step < 3000; step++)
        {
            var (id, owner) = (Ids[random.Next(Ids.Length)], Ids[random.Next(Ids.Length)]);
            var (service, check) = (
                new ServiceEntry { Service = AntiEntropySimulation.Service(id) },
                new CheckEntry { Check = AntiEntropySimulation.Check(id, owner) }
            );
            view = random.Next(6) switch
            {
                0 => view.With(service),
                1 => view.With(check),
                2 => view.WithoutService(id),
                3 => view.WithoutCheck(id),
                4 => view.RemoveDeleted(service),
                _ => view.RemoveDeleted(check),
            };

            Assert.Equal(
                view.LiveServices.Where(it => NameCase.Same(it.Service.ID, owner)).ToHashSet(),
                view.ServicesIgnoringCase(owner).ToHashSet()
            );
            Assert.Equal(
                view.LiveChecks.Where(it => NameCase.Same(it.Check.CheckID, owner)).ToHashSet(),
                view.ChecksIgnoringCase(owner).ToHashSet()
            );
            Assert.Equal(view.LiveChecks.Where(it => it.Check.ServiceID == owner), view.GetChecks(owner));
        }
    }

    [Fact]
    public void Trail_names_the_changes_or_says_that_anything_may_have_changed()
    {
        var seen = ChangeTrail.Empty.Add("old");

        Assert.Equal(["a", "b"], seen.Add("b").Add("a").Add("b").ListSince(seen)!);
        Assert.Null(seen.Add("a").ListSince(null));
        Assert.Null(seen.AddForAll().Add("a").ListSince(seen));
        Assert.Null(Enumerable.Range(0, 5000).Aggregate(seen, static (trail, _) => trail.Add("a")).ListSince(seen));
    }
}
