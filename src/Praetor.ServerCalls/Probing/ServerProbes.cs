using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Model.Membership;
using Praetor.Model.Operations;

namespace Praetor.ServerCalls.Probing;

/// <summary>
/// Probes the servers that this agent uses, in any datacenter, and keeps the results for all code that chooses a
/// server. It probes the other servers of a datacenter only after a failure. Thread-safe.
/// </summary>
/// <param name="listServers">Lists the servers of a datacenter that gossip reports as alive.</param>
/// <param name="findFault">Probes one server, as <see cref="SingleProbe.FindFaultAsync"/> does.</param>
/// <param name="jitter">Spreads the rounds of all agents, and therefore their moves to another server.</param>
/// <param name="logger">Receives a line when a server is avoided, and when it is used again.</param>
public sealed partial class ServerProbes(
    Func<string, IReadOnlyList<ServerMember>> listServers,
    Func<ServerMember, CancellationToken, Task<ServerFault>> findFault,
    Jitter jitter,
    TimeProvider time,
    ILogger logger
)
{
    // After a new failure, this many rounds follow quickly. The limit keeps a lasting outage from multiplying the probes.
    private const int QuickRoundsMax = 5;

    // The decision record calculates what this interval costs with 10,000 agents.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan QuickInterval = TimeSpan.FromSeconds(2);

    // The shortest pause between two rounds, however many calls are slow.
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    // How long one outdated reply fails the probes of its server. This is enough for two rounds.
    private static readonly TimeSpan BehindFor = TimeSpan.FromSeconds(10);

    private readonly WakeSignal _wake = new(time);
    private readonly long _began = time.GetTimestamp();

    // Guards the datacenters and their fields. Only a server that gossip knows adds a datacenter.
    private readonly Lock _gate = new();
    private readonly SortedList<string, Datacenter> _datacenters = new(StringComparer.Ordinal);

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Records that work depends on the server, so that the next round probes it.</summary>
    public void NoteUse(ServerAddress server) => Note(server, isSuspect: false);

    /// <summary>Records that a call to the server was slow or has failed, so that a round probes it soon.</summary>
    public void Suspect(ServerAddress server) => Note(server, isSuspect: true);

    /// <summary>Records that a stale read was outdated. A server without the probe shows its lag only in this way.</summary>
    public void NoteBehind(ServerAddress server)
    {
        Suspect(server);
        lock (_gate)
        {
            _datacenters[server.Datacenter].Behind = (server, Now + BehindFor);
        }
    }

    /// <inheritdoc cref="ProbeResults.Rank"/>
    public int Rank(ServerAddress server) => Read(server, static (results, it) => results.Rank(it));

    /// <inheritdoc cref="ProbeResults.ShouldLeave"/>
    public bool ShouldLeave(ServerAddress server) => Read(server, static (results, it) => results.ShouldLeave(it));

    /// <inheritdoc cref="ProbeResults.HasBetterPeer"/>
    public bool HasBetterPeer(ServerAddress server) => Read(server, static (results, it) => results.HasBetterPeer(it));

    /// <inheritdoc cref="ProbeResults.GetLastResult"/>
    public ServerFault GetLastResult(ServerAddress server) =>
        Read(server, static (results, it) => results.GetLastResult(it));

    /// <summary>Runs the rounds until it is cancelled. It sleeps while no server is used.</summary>
    /// <param name="roundEnded">Called when the results may have changed. It must not block.</param>
    public async Task RunAsync(Action roundEnded, CancellationToken stopping)
    {
        while (true)
        {
            List<(Datacenter Datacenter, TimeSpan At)> rounds;
            lock (_gate)
            {
                rounds = [.. _datacenters.Values.Where(static it => it.NeedsRound).Select(static it => (it, it.DueAt))];
            }

            var now = Now;
            if (rounds.FindAll(it => it.At <= now) is [_, ..] due)
            {
                await Task.WhenAll(due.Select(it => RunRoundAsync(it.Datacenter, stopping)));
                roundEnded();
            }
            else
            {
                // Round up, because a timer of less than a millisecond fires at once.
                var pause = rounds.Select(it => it.At - now + TimeSpan.FromMilliseconds(1));
                await _wake.WaitAsync(pause.DefaultIfEmpty(TimeSpan.MaxValue).Min(), stopping);
            }
        }
    }

    private void Note(ServerAddress server, bool isSuspect)
    {
        bool isSooner;
        lock (_gate)
        {
            if (!_datacenters.TryGetValue(server.Datacenter, out var datacenter))
            {
                _datacenters[server.Datacenter] = datacenter = new Datacenter(server.Datacenter);
            }

            isSooner = datacenter.Used.Count == 0 || (isSuspect && !datacenter.HasSuspect);
            datacenter.Used.Add(server);
            datacenter.HasSuspect |= isSuspect;
        }

        if (isSooner)
        {
            _wake.Raise();
        }
    }

    private T? Read<T>(ServerAddress server, Func<ProbeResults, ServerAddress, T> read)
    {
        lock (_gate)
        {
            return _datacenters.TryGetValue(server.Datacenter, out var it) ? read(it.Results, server) : default;
        }
    }

    private async Task RunRoundAsync(Datacenter datacenter, CancellationToken stopping)
    {
        // A single server has no alternative, so its probe could change nothing.
        var alive = listServers(datacenter.Name) is [_, _, ..] several ? several : [];
        List<ServerMember> first;
        lock (_gate)
        {
            first = [.. alive.Where(it => !datacenter.Results.IsSettled || datacenter.Used.Contains(it.Address))];
            datacenter.Used.Clear();
            datacenter.HasSuspect = false;
        }

        var round = await ProbeAsync(datacenter, first, stopping);
        if (Array.Exists(round, static it => it.Fault != ServerFault.None))
        {
            round = [.. round, .. await ProbeAsync(datacenter, alive.Except(first), stopping)];
        }

        foreach (var (server, fault) in Record(datacenter, [.. alive.Select(static it => it.Address)], round))
        {
            if (fault == ServerFault.None)
            {
                LogUsedAgain(logger, server.Name, server.Datacenter);
            }
            else
            {
                LogAvoided(logger, server.Name, server.Datacenter, fault.Format());
            }
        }
    }

    private Task<(ServerAddress Server, ServerFault Fault)[]> ProbeAsync(
        Datacenter datacenter,
        IEnumerable<ServerMember> servers,
        CancellationToken stopping
    ) =>
        Task.WhenAll(
            servers.Select(async server =>
            {
                var fault = await findFault(server, stopping);
                lock (_gate)
                {
                    var isBehind = datacenter.Behind is var (behind, until) && behind == server.Address && Now < until;
                    return (server.Address, fault == ServerFault.None && isBehind ? ServerFault.Behind : fault);
                }
            })
        );

    /// <returns>The results of the servers that have become avoided, or are used again.</returns>
    private List<(ServerAddress Server, ServerFault Fault)> Record(
        Datacenter datacenter,
        List<ServerAddress> alive,
        (ServerAddress Server, ServerFault Fault)[] round
    )
    {
        lock (_gate)
        {
            var avoided = alive.FindAll(datacenter.Results.IsAvoided);
            var hasNewFailure = datacenter.Results.Record(alive, round, Now);
            datacenter.QuickRounds = hasNewFailure ? QuickRoundsMax : Math.Max(datacenter.QuickRounds - 1, 0);
            datacenter.EndedAt = Now;
            datacenter.Pause = jitter.TakeFrom(datacenter.QuickRounds > 0 ? QuickInterval : Interval);
            return [.. round.Where(it => avoided.Contains(it.Server) != datacenter.Results.IsAvoided(it.Server))];
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "A server fails its probes, so this agent prefers the other servers. Run `praetor status` in that datacenter: server={Server} datacenter={Datacenter} fault={Fault}"
    )]
    private static partial void LogAvoided(ILogger logger, string server, string datacenter, string fault);

    [LoggerMessage(
        LogLevel.Information,
        "A server passes its probes again, and this agent no longer avoids it: server={Server} datacenter={Datacenter}"
    )]
    private static partial void LogUsedAgain(ILogger logger, string server, string datacenter);

    private sealed class Datacenter(string name)
    {
        public string Name => name;

        public ProbeResults Results { get; } = new();

        /// <summary>The servers that were used since the last round began.</summary>
        public HashSet<ServerAddress> Used { get; } = [];

        public bool HasSuspect { get; set; }

        public (ServerAddress Server, TimeSpan Until)? Behind { get; set; }

        public int QuickRounds { get; set; }

        /// <summary>When the last round ended.</summary>
        public TimeSpan EndedAt { get; set; }

        public TimeSpan Pause { get; set; }

        public bool NeedsRound => Used.Count > 0 || !Results.IsSettled;

        public TimeSpan DueAt => EndedAt + (HasSuspect ? PauseMin : Pause);
    }
}
