using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// One stall in a healthy cluster, chosen by the seed, and what clients are promised during and after it.
/// </summary>
internal sealed class StalledLeader(ServerWorld world, Random random)
{
    // Longer than the leader's lease, shorter than any election timeout.
    private static readonly TimeSpan ShortStall = TimeSpan.FromSeconds(0.7);

    // Longer than an election and the life of a session together.
    private static readonly TimeSpan LongStall = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan Ttl = SessionHolder.Ttl;

    public async Task RunAsync()
    {
        await world.UntilAsync(
            "a server leads, and all are voters",
            () => Task.FromResult(world.Leader?.Running?.Server.Raft.Configuration.VoterCount == ServerWorld.Count)
        );
        var leader = world.Leader!; // Not null: waited for.
        await (
            random.Next(4) switch
            {
                0 => KeepsLeadingAsync(leader.Running!), // A leader runs.
                1 => AcknowledgesNoRenewalAfterItsTermAsync(leader),
                2 => KeepsRenewedSessionAsync([leader]),
                _ => KeepsRenewedSessionAsync(world.Slots),
            }
        );
    }

    private async Task KeepsLeadingAsync(SimulatedServer leader)
    {
        var term = leader.Server.Raft.Term;
        leader.Process.Stall(ShortStall);
        await world.Pools.PassAsync(2 * ShortStall);
        if (!leader.Server.Raft.IsReadyLeader || leader.Server.Raft.Term != term)
        {
            throw new SafetyException("a short stall has cost the leader its leadership");
        }
    }

    /// <summary>
    /// Two renewals wait at the stalled leader: of a session that the next leader lets expire, and of one that it has
    /// created.
    /// </summary>
    private async Task AcknowledgesNoRenewalAfterItsTermAsync(ServerSlot leader)
    {
        var old = await CreateSessionAsync(leader, $"{Ttl.TotalSeconds}s");
        var stalled = leader.Running!; // A leader runs.
        stalled.Process.Stall(LongStall);
        await world.Pools.PassAsync(LongStall - Ttl);
        var recent = await CreateSessionAsync(world.Slots.First(slot => slot != leader), ttl: "");
        var responses = await Task.WhenAll(RenewAsync(old), RenewAsync(recent));
        if (responses[0].TryGet(out var renewed, out _) && renewed.Sessions is [_] && await HasEndedAsync(old))
        {
            throw new SafetyException("a deposed leader has confirmed the renewal of a session that has expired");
        }

        if (responses[1].TryGet(out var found, out _) && found.Sessions is null or [])
        {
            throw new SafetyException("a deposed leader has told a client that its session does not exist");
        }

        Task<RpcResult<IndexedSessions>> RenewAsync(string session) =>
            stalled.CallAsync(SessionMethods.Renew, new() { SessionID = session }, CancellationToken.None);
    }

    /// <summary>
    /// A client sends a renewal to every server twice in a time to live, whether or not the last one got a response.
    /// </summary>
    private async Task KeepsRenewedSessionAsync(IReadOnlyList<ServerSlot> stalled)
    {
        var session = await CreateSessionAsync(stalled[0], $"{Ttl.TotalSeconds}s");
        var time = ShortStall + ((LongStall - ShortStall) * random.NextDouble());
        foreach (var slot in stalled)
        {
            slot.Running?.Process.Stall(time);
        }

        var renewals = new List<Task>();
        for (var until = world.Time.Now + time + Ttl; world.Time.Now < until; await world.Pools.PassAsync(Ttl / 2))
        {
            renewals.AddRange(
                world.Slots.Select(slot => new SimulatedKvServer(world, slot, random).RenewSessionAsync(session))
            );
        }

        if (await HasEndedAsync(session))
        {
            throw new SafetyException(
                $"a session that was renewed in time expired when {stalled.Count} servers stalled for {time}"
            );
        }

        await Task.WhenAll(renewals);
    }

    private async Task<string> CreateSessionAsync(ServerSlot slot, string ttl)
    {
        string? session = null;
        var server = new SimulatedKvServer(world, slot, random);
        await world.UntilAsync(
            "a session is created",
            async () => (session = await server.CreateSessionAsync(ttl)) is not null
        );
        return session!; // Not null: waited for.
    }

    private async Task<bool> HasEndedAsync(string session)
    {
        IndexedSessions? found = null;
        var request = new SessionSpecificRequest { SessionID = session, RequireConsistent = true };
        await world.UntilAsync(
            "the session is read",
            async () =>
                (await world.Running.First().CallAsync(SessionMethods.Get, request, CancellationToken.None)).TryGet(
                    out found,
                    out _
                )
        );
        return found?.Sessions is null or [];
    }
}
