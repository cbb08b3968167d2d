using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Gossip.Tests.Pool;

/// <summary>Members of a pool of four crash and start at other addresses, with their snapshots. Nothing answers at the old addresses.</summary>
public sealed class NewAddressTests
{
    [Theory]
    [InlineData(1, 0, 10)]
    [InlineData(1, 15, 3)]
    [InlineData(3, 0, 20)]
    public void Members_that_keep_their_IDs_are_soon_known_at_their_new_addresses(
        int moved,
        int secondsDown,
        int secondsMax
    )
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            new PoolWorld(seed).Run(async world =>
                Assert.InRange(await MoveAsync(world, moved, secondsDown, "id"), 0, secondsMax)
            );
        }
    }

    [Fact]
    public void Machine_with_another_ID_waits_half_a_minute_for_the_name() =>
        new PoolWorld().Run(static async world => Assert.InRange(await MoveAsync(world, 1, 0, "other"), 30, 300));

    /// <returns>The seconds from the start until all members agree.</returns>
    private static async Task<double> MoveAsync(PoolWorld world, int moved, int secondsDown, string newId)
    {
        MemoryDisk[] disks = [new(), new(), new(), new()];
        var members = disks.Select((disk, at) => world.Start(at + 1, it => Named(it, at, "id"), disk)).ToArray();
        await Task.WhenAll(members[1..].Select(it => it.JoinAsync(members[0])));
        await world.PassAsync(TimeSpan.FromSeconds(40));
        await Task.WhenAll(members[..moved].Select(static it => it.StopAsync()));
        world.Network.SideOf = address => address.GetAddressBytes()[^1] <= moved ? 1 : 0;
        await world.PassAsync(TimeSpan.FromSeconds(secondsDown));

        var began = world.World.Now;
        for (var at = 0; at < moved; at++)
        {
            members[at] = world.Start(at + 11, it => Named(it, at, newId), disks[at]);
        }

        await Task.WhenAll(members[1..moved].Select(it => it.JoinAsync(members[0])));
        await world.UntilAsync("all know all", () => members.All(member => members.All(other => Knows(member, other))));
        return (world.World.Now - began).TotalSeconds;
    }

    private static bool Knows(PoolMember member, PoolMember other) =>
        member.Pool.View.Find(other.Name) is { Status: MemberStatus.Alive } known
        && known.Address.Equals(other.Address.Address);

    private static PoolOptions Named(PoolOptions options, int number, string id) =>
        options with
        {
            SnapshotPath = "serf/local.snapshot",
            Member = options.Member with
            {
                Name = $"m{number}",
                Tags = new Dictionary<string, string> { ["id"] = $"{id}-{number}" },
                IdOf = static member => member.Tags.GetValueOrDefault("id"),
                Profile = SwimProfile.Lan,
                ResolvesNameConflicts = false,
            },
        };
}
