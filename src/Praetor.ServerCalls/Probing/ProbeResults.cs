using Praetor.Model.Membership;
using Praetor.Model.Operations;

namespace Praetor.ServerCalls.Probing;

/// <summary>Decides from the probes of one datacenter's servers which of these servers to avoid. Pure.</summary>
/// <remarks>
/// <list type="number">
/// <item>
/// A failed probe counts only if at least half of the servers have passed in the same round. An election or an
/// overloaded leader therefore counts against no server.
/// </item>
/// <item>A server with two such failures in five rounds is avoided, unless half of the servers already are.</item>
/// <item>A server that has passed all probes for a minute is used again.</item>
/// <item>
/// If the agent reaches only a minority of the servers, and one of those passes, waiting work moves there at once. A
/// server that passes has a leader, so the fault is in the agent's own network.
/// </item>
/// </list>
/// </remarks>
internal sealed class ProbeResults
{
    // One failure can be a lost packet or a pause of the garbage collector.
    private const int FailuresMin = 2;
    private const uint LastFiveRounds = 0b11111;

    // A server that loses packets passes about half of its probes, and must not be readmitted for a lucky one.
    private static readonly TimeSpan Probation = TimeSpan.FromMinutes(1);

    private readonly Dictionary<ServerAddress, History> _servers = [];
    private bool _hasPassingServer;
    private bool _reachesMinority;

    /// <summary>Whether every server has passed its last probe, and none is avoided.</summary>
    public bool IsSettled => _servers.Values.All(static it => it is { Fault: ServerFault.None, IsAvoided: false });

    /// <summary>Records a round. A round with a failure must have a result for every live server.</summary>
    /// <param name="alive">The servers that gossip reports as alive. The results of all others are forgotten.</param>
    /// <param name="round">The probed servers, each with its result.</param>
    /// <returns>Whether a server that is not avoided has begun to fail, so that the next rounds should follow soon.</returns>
    public bool Record(
        IReadOnlyCollection<ServerAddress> alive,
        IReadOnlyList<(ServerAddress Server, ServerFault Fault)> round,
        TimeSpan now
    )
    {
        foreach (var gone in _servers.Keys.Except(alive).ToList())
        {
            _servers.Remove(gone);
        }

        var othersWork = round.Count(static it => it.Fault != ServerFault.None) <= alive.Count / 2;
        var hasNewFailure = false;
        foreach (var (server, fault) in round)
        {
            var before = _servers.GetValueOrDefault(server);
            var after = Advance(before, fault, othersWork, now);
            var hasRoom = _servers.Values.Count(static it => it.IsAvoided) < alive.Count / 2;
            _servers[server] = after.FailsRepeatedly && hasRoom ? after with { IsAvoided = true } : after;
            hasNewFailure |=
                fault != ServerFault.None
                && !before.IsAvoided
                && (before.Fault == ServerFault.None || after.Failures == 1);
        }

        _hasPassingServer = _servers.Values.Any(static it => it is { Fault: ServerFault.None, IsAvoided: false });
        _reachesMinority = round.Count(static it => it.Fault == ServerFault.NoResponse) > alive.Count / 2;
        return hasNewFailure;
    }

    /// <summary>Returns the result of the server's last probe. A server that was not probed has no fault.</summary>
    public ServerFault GetLastResult(ServerAddress server) => _servers.GetValueOrDefault(server).Fault;

    public bool IsAvoided(ServerAddress server) => _servers.GetValueOrDefault(server).IsAvoided;

    /// <summary>Whether work that waits at the server should move. If no other server passes, nothing moves.</summary>
    public bool ShouldLeave(ServerAddress server) =>
        HasBetterPeer(server)
        || (_hasPassingServer && _reachesMinority && GetLastResult(server) == ServerFault.NoResponse);

    /// <summary>Whether the server is avoided, and another server passes.</summary>
    public bool HasBetterPeer(ServerAddress server) => _hasPassingServer && IsAvoided(server);

    /// <summary>Returns a rank for new calls, where a lower rank is better. If no server passes, all ranks are 0.</summary>
    public int Rank(ServerAddress server)
    {
        var history = _servers.GetValueOrDefault(server);

        // One such failure is enough, because a new call would only wait there. All followers report the other faults
        // at once if the leader is overloaded, and their stale reads must not move to that leader.
        var isDown = history.Fault is ServerFault.NoResponse or ServerFault.NoLeader;
        return _hasPassingServer ? (isDown ? 2 : 0) + (history.IsAvoided ? 1 : 0) : 0;
    }

    private static History Advance(History before, ServerFault fault, bool othersWork, TimeSpan now)
    {
        var passingSince = fault == ServerFault.None ? before.PassingSince ?? now : (TimeSpan?)null;
        return new History(
            fault,
            Failures: ((before.Failures << 1) | (fault != ServerFault.None && othersWork ? 1u : 0u)) & LastFiveRounds,
            passingSince,
            IsAvoided: before.IsAvoided && (passingSince is null || now - passingSince < Probation)
        );
    }

    /// <param name="Failures">One bit for each round, with the last round in the lowest bit.</param>
    private readonly record struct History(ServerFault Fault, uint Failures, TimeSpan? PassingSince, bool IsAvoided)
    {
        public bool FailsRepeatedly => (Failures & 1) == 1 && uint.PopCount(Failures) >= FailuresMin;
    }
}
