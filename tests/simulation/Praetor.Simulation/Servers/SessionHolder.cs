using System.Globalization;
using Praetor.TestKit.Histories;

namespace Praetor.Simulation.Servers;

/// <summary>
/// A client that locks a key with a session that has a time to live, renews it for a while, and lets it expire. Its
/// history says that the lock may end from the time to live after the last renewal on, so that a session which ends
/// earlier is a violation.
/// </summary>
internal sealed class SessionHolder(ServerWorld world, History history, int number, Random random)
{
    public static readonly TimeSpan Ttl = TimeSpan.FromSeconds(2);
    private const string Key = "lease";

    private readonly RecordingClient _client = new($"holder {number}", history);
    private TimeSpan _renewed;

    public async Task RunAsync(CancellationToken stopping)
    {
        for (var at = 0; !stopping.IsCancellationRequested; at++)
        {
            var requested = world.Time.Now;
            if (await Server().CreateSessionAsync($"{Ttl.TotalSeconds}s") is { } session)
            {
                _renewed = requested;
                await Task.WhenAll(
                    ExpireAsync(session),
                    UseAsync(session, string.Create(CultureInfo.InvariantCulture, $"h{number}-{at}"))
                );
            }
        }
    }

    /// <summary>Locks the key and renews the session a few times.</summary>
    private async Task UseAsync(string session, string name)
    {
        for (var step = random.Next(12); step >= 0; step--)
        {
            var requested = world.Time.Now;
            if (random.Next(2) == 0)
            {
                await _client.AcquireAsync(Server(), Key, session, $"{name}-{step}");
            }
            else if (await Server().RenewSessionAsync(session))
            {
                _renewed = requested;
            }
        }
    }

    /// <summary>Records from when on the session may have expired.</summary>
    private async Task ExpireAsync(string session)
    {
        while (_renewed + Ttl - world.Time.Now is { Ticks: > 0 } left)
        {
            // Rounded up: a delay of less than a millisecond lets no time pass.
            await world.Pools.PassAsync(TimeSpan.FromMilliseconds(Math.Ceiling(left.TotalMilliseconds)));
        }

        history.Pending(Key, $"the leader, for holder {number}", history.Call(), new KeyAction.EndSession(session));
    }

    private SimulatedKvServer Server() => new(world, world.Slots[random.Next(ServerWorld.Count)], random);
}
