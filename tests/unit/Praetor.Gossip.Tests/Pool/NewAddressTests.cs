using System.Net;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Gossip.Tests.Pool;

/// <summary>
/// Members at 10.0.0.1 and up start again at 10.0.0.101 and up with their snapshots: after a crash, or as copies beside
/// the originals.
/// </summary>
public sealed class NewAddressTests
{
    private const int FirstNew = 101;

    public enum OldAddress
    {
        Refuses,
        IsSilent,

        /// <summary>The host is gone. The others still have it in their ARP caches, and so hear nothing.</summary>
        IsVacantOnlyForNewHosts,
    }

    [Theory]
    [InlineData(4, 1, OldAddress.Refuses, 0)]
    [InlineData(4, 1, OldAddress.Refuses, 15)]
    [InlineData(4, 3, OldAddress.Refuses, 0)]
    [InlineData(4, 3, OldAddress.IsVacantOnlyForNewHosts, 0)]
    [InlineData(12, 1, OldAddress.IsVacantOnlyForNewHosts, 0)]
    public void Moved_member_reclaims_its_name_within_seconds_if_its_old_address_is_unused(
        int size,
        int moved,
        OldAddress old,
        int secondsDown
    )
    {
        for (var seed = 1; seed <= 3; seed++)
        {
            new PoolWorld(seed).Run(async world =>
            {
                var (members, disks) = await StartAsync(world, size);
                await CrashAsync(world, members[..moved], old);
                await world.PassAsync(TimeSpan.FromSeconds(secondsDown));

                Assert.InRange(await ReturnAsync(world, members, disks[..moved], "id"), 0, 6);

                members[^1].TakeEvents();
                await world.PassAsync(TimeSpan.FromSeconds(65));
                Assert.DoesNotContain(
                    members[^1].TakeEvents(),
                    static it => it is SerfEvent.Member { Change: MemberChange.Failed }
                );
                Assert.Equal(["id"], members[0].Pool.View.Find("m0")?.Tags.Keys);
            });
        }
    }

    [Theory]
    [InlineData(1, OldAddress.IsSilent, "id")]
    [InlineData(3, OldAddress.IsSilent, "id")]
    [InlineData(1, OldAddress.Refuses, "other")]
    public void Moved_member_waits_half_a_minute_if_its_old_address_is_silent_or_its_ID_differs(
        int moved,
        OldAddress old,
        string id
    ) =>
        new PoolWorld().Run(async world =>
        {
            var (members, disks) = await StartAsync(world, 4);
            await CrashAsync(world, members[..moved], old);
            Assert.InRange(await ReturnAsync(world, members, disks[..moved], id), 30, 300);
        });

    /// <summary>
    /// A copy starts while the original is stalled: its port accepts connections, and nothing responds. Then the
    /// original is down for a restart. A firewall makes the copy believe that the original is gone from the start, so
    /// that only the check by the others protects it.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Cloned_member_does_not_take_the_name_of_an_original_that_stalls_and_restarts(bool hasFirewall) =>
        new PoolWorld().Run(async world =>
        {
            var (members, disks) = await StartAsync(world, 4);
            var address = members[0].Address;
            await members[0].StopAsync();
            var stalled = world.Network.Bind(address);
            world.Network.Rejects = (from, to) => hasFirewall && GetNumber(from) == FirstNew && GetNumber(to) == 1;
            var copy = world.Start(FirstNew, static it => Named(it, 0, "id"), disks[0]);
            await world.PassAsync(TimeSpan.FromSeconds(12));

            await stalled.DisposeAsync();
            await Task.WhenAll(members[1..].Select(copy.JoinAsync));
            await world.PassAsync(TimeSpan.FromSeconds(8));
            Assert.DoesNotContain(members[1..], it => Knows(it, copy));

            var original = world.Start(1, static it => Named(it, 0, "id"));
            await original.JoinAsync(members[1]);
            await world.UntilAsync("the original is back", () => members[1..].All(it => Knows(it, original)));
        });

    [Fact]
    public void Returning_original_member_reclaims_its_name_only_after_its_replacement_stops() =>
        new PoolWorld().Run(static async world =>
        {
            var (members, disks) = await StartAsync(world, 4);
            await members[0].StopAsync();
            await ReturnAsync(world, members, disks[..1], "id");
            members[1].TakeEvents();

            var original = world.Start(1, static it => Named(it, 0, "id"));
            await original.JoinAsync(members[1]);
            await world.PassAsync(TimeSpan.FromSeconds(90));
            Assert.True(original.Pool.View.IsNameTaken);
            Assert.DoesNotContain(
                members[1].TakeEvents(),
                static it => it is SerfEvent.Member { Change: MemberChange.Joined }
            );

            await members[0].StopAsync();
            await world.UntilAsync("the original is back", () => members[1..].All(it => Knows(it, original)));
        });

    private static async Task<(PoolMember[], MemoryDisk[])> StartAsync(PoolWorld world, int size)
    {
        var disks = Enumerable.Range(0, size).Select(static _ => new MemoryDisk()).ToArray();
        var members = disks.Select((disk, at) => world.Start(at + 1, it => Named(it, at, "id"), disk)).ToArray();
        await Task.WhenAll(members[1..].Select(it => it.JoinAsync(members[0])));

        // Raises the incarnation above that of a new process.
        for (var change = 0; change < 3; change++)
        {
            await members[0]
                .Pool.SetTagsAsync(new Dictionary<string, string> { ["id"] = "id-0" }, CancellationToken.None);
        }

        await world.PassAsync(TimeSpan.FromSeconds(40));
        return (members, disks);
    }

    private static Task CrashAsync(PoolWorld world, PoolMember[] first, OldAddress old)
    {
        world.Network.GetSide = address => old != OldAddress.Refuses && GetNumber(address) <= first.Length ? 1 : 0;
        world.Network.Rejects = (from, to) =>
            old == OldAddress.IsVacantOnlyForNewHosts && GetNumber(from) >= FirstNew && GetNumber(to) <= first.Length;
        return Task.WhenAll(first.Select(static it => it.StopAsync()));
    }

    /// <returns>The seconds from the start until all members agree.</returns>
    private static async Task<double> ReturnAsync(PoolWorld world, PoolMember[] members, MemoryDisk[] disks, string id)
    {
        var began = world.World.Now;
        for (var at = 0; at < disks.Length; at++)
        {
            members[at] = world.Start(FirstNew + at, it => Named(it, at, id), disks[at]);
        }

        await Task.WhenAll(members[1..disks.Length].Select(it => it.JoinAsync(members[0])));
        await world.UntilAsync("all know all", () => members.All(member => members.All(other => Knows(member, other))));
        return (world.World.Now - began).TotalSeconds;
    }

    private static int GetNumber(IPAddress address) => address.GetAddressBytes()[^1];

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
                FindId = static member => member.Tags.GetValueOrDefault("id"),
                Profile = SwimProfile.Lan,
            },
        };
}
