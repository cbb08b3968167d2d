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
    /// <summary>Also with the same ID, which a copy of the member has too.</summary>
    [Theory]
    [InlineData(1, "id")]
    [InlineData(3, "id")]
    [InlineData(1, "other")]
    public void Member_gets_its_name_at_a_new_address_after_half_a_minute(int moved, string id) =>
        new PoolWorld().Run(async world => Assert.InRange(await MoveAsync(world, moved, id), 30, 300));

    /// <returns>The seconds from the start until all members agree.</returns>
    private static async Task<double> MoveAsync(PoolWorld world, int moved, string newId)
    {
        MemoryDisk[] disks = [new(), new(), new(), new()];
        var members = disks.Select((disk, at) => world.Start(at + 1, it => Named(it, at, "id"), disk)).ToArray();
        await Task.WhenAll(members[1..].Select(it => it.JoinAsync(members[0])));
        await world.PassAsync(TimeSpan.FromSeconds(40));
        await Task.WhenAll(members[..moved].Select(static it => it.StopAsync()));
        world.Network.SideOf = address => address.GetAddressBytes()[^1] <= moved ? 1 : 0;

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
