using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>A secondary datacenter follows the leader of the primary datacenter, and no other server.</summary>
public sealed class ReplicationSourceTests
{
    private const string Management = AclDatacenter.Management;

    private static readonly string[] Written = ["config entry", "federation state", "ACL policy"];

    /// <summary>
    /// Bug: the secondary datacenter deleted new config entries, including deny intentions, and new federation states
    /// when it read from a follower that lacked them.
    /// </summary>
    [Fact]
    public void Follower_that_is_cut_off_does_not_remove_replicated_records() =>
        Run(
            async (primary, secondary) =>
            {
                var world = primary.World;
                var stale = world.Slots.Last(it => it.Datacenter == "dc1" && it != primary.Leader);
                world.Pools.Network.GetSide = address => address.Equals(stale.Address.Address) ? 1 : 0;
                await WriteAsync(primary);
                await UntilStoresAsync(secondary, Written);

                // The stale follower becomes the only server of the primary datacenter that the secondary reaches.
                var side = world.Slots.Where(it => it == stale || it.Datacenter == "dc2").ToList();
                world.Pools.Network.GetSide = address => side.Exists(it => it.Address.Address.Equals(address)) ? 1 : 0;
                await Task.Delay(TimeSpan.FromMinutes(3), world.Time);

                Assert.Equal(Written, await ListStoredAsync(secondary));
            }
        );

    [Fact]
    public void Leader_with_a_lower_index_removes_replicated_records() =>
        Run(
            async (primary, secondary) =>
            {
                await WriteAsync(primary);
                await UntilStoresAsync(secondary, Written);

                await primary.RebuildAsync();

                await UntilStoresAsync(secondary, []);
            }
        );

    private static void Run(Func<AclDatacenter, AclDatacenter, Task> test) =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                primary.World.Slots.ToList().ForEach(static it => it.KnowsFederationStates = true);
                await Task.WhenAll(primary.RebuildAsync(), secondary.RebuildAsync());
                await secondary.UntilEqualsAsync(primary);
                await test(primary, secondary);
            }
        );

    private static async Task WriteAsync(AclDatacenter primary)
    {
        var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "new" });
        await primary.CallAsync(ConfigEntryMethods.Apply, new(entry) { Token = Management });
        await primary.CallAsync(
            FederationMethods.Apply,
            new()
            {
                Token = Management,
                Op = FederationStateRequest.Upsert,
                State = new StoredRecord<FederationState>(new FederationState { Datacenter = "new" }),
            }
        );
        await primary.SetAsync(new AclPolicy { Name = "new" });
    }

    private static Task UntilStoresAsync(AclDatacenter secondary, string[] expected) =>
        secondary.World.UntilAsync(
            $"the secondary datacenter stores [{string.Join(", ", expected)}]",
            async () => (await ListStoredAsync(secondary)).SequenceEqual(expected)
        );

    /// <summary>Returns which of the records of <see cref="WriteAsync"/> the datacenter has.</summary>
    private static async Task<string[]> ListStoredAsync(AclDatacenter datacenter)
    {
        var entries = await datacenter.CallAsync(
            ConfigEntryMethods.ListAll,
            new() { Kinds = [ConfigEntryKinds.ServiceDefaults] }
        );
        var states = await datacenter.CallAsync(FederationMethods.List, new());
        var policies = await datacenter.CallAsync(AclMethods.PolicyList, new());
        bool[] isStored =
        [
            entries.Entries.Any(static it => it.Name == "new"),
            states.States?.Any(static it => it.Datacenter == "new") == true,
            policies.Policies?.Any(static it => it.Name == "new") == true,
        ];
        return [.. Written.Where((_, at) => isStored[at])];
    }
}
