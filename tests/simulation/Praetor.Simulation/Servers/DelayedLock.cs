using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// A lock whose holder was invalidated: no leader may give it to another session during the lock delay, and each must
/// afterwards.
/// </summary>
internal sealed class DelayedLock(ServerWorld world, Random random)
{
    private const string Key = "delayed";
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(20);

    private string _rival = "";
    private TimeSpan _freeAt;

    public async Task InvalidateHolderAsync()
    {
        var holder = await CreateSessionAsync();
        _rival = await CreateSessionAsync();
        await world.UntilAsync("the key is locked", async () => await Server().AcquireAsync(Key, holder, "") is true);
        _freeAt = world.Time.Now + Delay;
        await world.UntilAsync(
            "the holder is destroyed",
            async () => await Server().DestroySessionAsync(holder) is true
        );
    }

    /// <summary>Tries to lock the key from now on, until that succeeds.</summary>
    public async Task TakeAsync()
    {
        await world.UntilAsync("the lock delay ends", async () => await Server().AcquireAsync(Key, _rival, "") is true);
        if (world.Time.Now < _freeAt)
        {
            throw new SafetyException($"a lock was taken {_freeAt - world.Time.Now} before the end of its lock delay");
        }
    }

    private async Task<string> CreateSessionAsync()
    {
        string? session = null;
        await world.UntilAsync(
            "a session is created",
            async () => (session = await Server().CreateSessionAsync(ttl: "", Delay)) is not null
        );
        return session!; // Not null: waited for.
    }

    private SimulatedKvServer Server() => new(world, world.Slots[random.Next(ServerWorld.Count)], random);
}
