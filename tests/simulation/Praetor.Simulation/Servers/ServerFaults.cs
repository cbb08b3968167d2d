using Praetor.Model.Kv;

namespace Praetor.Simulation.Servers;

/// <summary>
/// What a seed does to whole servers: they crash, lose what was not synced, hang, stall, and are parted.
/// </summary>
internal sealed class ServerFaults(ServerWorld world, Random random, StateComparer states)
{
    // Longer than an election, the life of a holder's session, and the time until gossip takes a server for failed.
    private const int StallMillisecondsMax = 8000;

    /// <summary>Causes one fault, or ends one.</summary>
    public async Task NextAsync()
    {
        var slot = world.Slots[random.Next(world.Slots.Count)];
        var leader = world.FindLeader(slot.Datacenter);
        switch (random.Next(11))
        {
            case 0 or 1 or 2 when slot.Running is null:
                await slot.StartAsync();
                break;
            case 0 or 1:
                await slot.CrashAsync(losesPower: true);
                break;
            case 2:
                await slot.CrashAsync(losesPower: false);
                break;
            case 3 when leader is not null:
                await leader.CrashAsync(losesPower: true);
                break;
            case 4:
                world.Pools.Network.GetSide = address => address.Equals(slot.Address.Address) ? 1 : 0;
                break;
            case 5:
                world.Pools.Network.GetSide = static _ => 0;
                break;
            case 6:
                slot.Disk.SyncTakes = TimeSpan.FromMilliseconds(random.Next(2) * random.Next(300));
                break;
            case 7:
                await HangAsync(leader ?? slot);
                break;
            case 8 or 9:
                var stalled = random.Next(2) == 0 ? leader : slot;
                stalled?.Running?.Process.Stall(TimeSpan.FromMilliseconds(random.Next(1, StallMillisecondsMax)));
                break;
            default:
                await states.CompareAsync(slot);
                break;
        }
    }

    /// <summary>Afterwards all servers run, and reach each other.</summary>
    public async Task EndAsync()
    {
        world.Pools.Network.GetSide = static _ => 0;
        foreach (var slot in world.Slots)
        {
            slot.Disk.SyncTakes = TimeSpan.Zero;
            slot.Running?.Process.Resume();
            if (slot.Running is null)
            {
                await slot.StartAsync();
            }
        }
    }

    /// <summary>
    /// A server stops responding without closing its connections. A request at another server ends all the same, with
    /// or without an error.
    /// </summary>
    private async Task HangAsync(ServerSlot slot)
    {
        var other = world.Slots.FirstOrDefault(it =>
            it != slot && it.Datacenter == slot.Datacenter && it.Running is not null
        );
        if (other?.Running is not { } requested)
        {
            return;
        }

        world.Hanging = slot;
        world.Pools.Network.GetSide = address => address.Equals(slot.Address.Address) ? 1 : 0;
        var read = requested.CallAsync(KvMethods.Get, new() { Key = "any" }, CancellationToken.None);
        await world.UntilAsync($"a read ends while {slot.Name} hangs", () => Task.FromResult(read.IsCompleted));
        await read;
        world.Hanging = null;
        world.Pools.Network.GetSide = static _ => 0;
    }
}
