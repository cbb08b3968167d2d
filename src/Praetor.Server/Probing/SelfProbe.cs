using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Probing;

namespace Praetor.Server.Probing;

/// <summary>
/// Finds out whether this server can do its work, tells its callers, and drives the <see cref="SelfProbeCore"/>. See
/// docs/decisions/0023-one-probe-for-servers.md. Thread-safe.
/// </summary>
#pragma warning disable CA1001 // The token source has no timer, and a late request may still read its token.
internal sealed partial class SelfProbe
#pragma warning restore CA1001
{
    private static readonly TimeSpan Interval = SingleProbe.ResponseTimeMax;

    // After a failure, the next probe waits this long. A leader that responds late is busy, and an election would not help.
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(8);

    // A healthy follower reports at most a second, also under heavy writes.
    private static readonly TimeSpan StateAgeMax = TimeSpan.FromSeconds(5);

    private readonly RaftNode _raft;
    private readonly ServerId _local;
    private readonly ServerDirectory _directory;
    private readonly IRemoteServers _remote;
    private readonly string _datacenter;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly long _began;

    // Only the loop writes the fields below.
    private readonly SelfProbeCore _core = new();
    private volatile View _view = new(UnreachableIn: null, FailingSince: null, IsUseless: false);
    private volatile CancellationTokenSource _nextFault = new();

    public SelfProbe(ServerCore core)
    {
        (_raft, _local, _directory) = (core.Raft, core.LocalId, core.Directory);
        (_remote, _datacenter, _time) = (core.Seams.Remote, core.Settings.Datacenter, core.Time);
        _logger = core.Logger<SelfProbe>();
        _began = _time.GetTimestamp();
        Servers = new(ListServers, FindFaultAsync, new Jitter(core.NewRandom()), _time, core.Logger<SelfProbe>());
    }

    /// <summary>The results for the servers of this and of other datacenters.</summary>
    public ServerProbes Servers { get; }

    /// <summary>
    /// Cancelled when this server next finds that it is useless while other servers work. Work that begins during a
    /// fault gets a new token, so a client that has no other server is interrupted only once.
    /// </summary>
    public CancellationToken NextFault => _nextFault.Token;

    private TimeSpan Now => _time.GetElapsedTime(_began);

    public void AddTo(MethodTable table) =>
        table.Add(
            StatusMethods.Probe,
            ServedBy.AnyServer,
            (_, _, _) => ValueTask.FromResult(RpcResult.Success(CreateReply())),
            resolvesToken: false
        );

    /// <summary>Whether proxies should use another server of this datacenter.</summary>
    public bool IsAvoided(ServerMember server) =>
        Servers.HasBetterPeer(server.Address) || (server.Id == _local.Value && _view.IsUseless);

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var began = Now;
            var raft = _raft.View;
            _view = _view with { UnreachableIn = await ReachesLeaderAsync(raft, stopping) ? null : raft.Term };
            Step();

            // A probe that times out has already used the interval.
            if (began + Interval - Now is { Ticks: > 0 } rest)
            {
                await Task.Delay(rest, _time, stopping);
            }
        }
    }

    private async Task<bool> ReachesLeaderAsync(RaftView raft, CancellationToken stopping)
    {
        if (raft is not { IsLeader: false, Leader: { } leader } || _directory.Find(leader) is not { } known)
        {
            return true;
        }

        // Also probe a leader that has failed in gossip, because a firewall may block all of its ports.
        var address = _directory.ChooseAddress(leader);
        var timeout = _view.UnreachableIn == raft.Term ? RetryTimeout : SingleProbe.ResponseTimeMax;
        var fault = await _remote.FindFaultAsync(known.Server with { Address = address }, timeout, _time, stopping);
        return fault != ServerFault.NoResponse;
    }

    private void Step()
    {
        var raft = _raft.View;
        var fault = ExamineSelf();
        foreach (var server in raft.Configuration.Servers.Count > 1 ? ListServers(_datacenter) : [])
        {
            // A server with a fault needs current results of the other servers.
            Action<ServerAddress> note = fault == ServerFault.None ? Servers.NoteUse : Servers.Suspect;
            note(server.Address);
        }

        var (wasUseless, objection) = (_core.IsUseless, _core.Objection);
        _core.Step(fault, raft.Term, DescribeOtherVoters(raft.Configuration), Now);
        _view = _view with { FailingSince = _core.FailingSince, IsUseless = _core.IsUseless };
        if (_core.Objection != objection)
        {
            _raft.ObjectToLeader(_core.Objection);
            if (_core.Objection is not null)
            {
                LogObjected(_logger, raft.Leader?.Address ?? "");
            }
        }

        if (_core.IsUseless && !wasUseless)
        {
            LogUseless(_logger, fault.Format());
            Interlocked.Exchange(ref _nextFault, new()).Cancel();
        }
    }

    private OtherVoters DescribeOtherVoters(ServerConfiguration peers)
    {
        var others = peers
            .Servers.Where(it => it.Suffrage == Suffrage.Voter && it.Id != _local)
            .Select(_directory.Find)
            .ToList();
        return new OtherVoters(
            [.. from it in others where it is { IsAlive: true } select Servers.GetLastResult(it.Server.Address)],
            Quorum: (peers.VoterCount / 2) + 1,
            HasConsulVoter: others.Exists(static it => it is not { Server.IsPraetor: true })
        );
    }

    private ProbeReply CreateReply() =>
        new()
        {
            Fault = (int)ExamineSelf(),
            FailingFor = GoDuration.From(Now - _view.FailingSince ?? TimeSpan.Zero),
            Padding = ProbeRequest.Padded.Padding,
        };

    private ServerFault ExamineSelf() =>
        _raft.View switch
        {
            { IsLeader: true } => _raft.ServesNewest ? ServerFault.None : ServerFault.NoLeader,
            { Leader: null } => ServerFault.NoLeader,
            var raft when raft.Term == _view.UnreachableIn => ServerFault.LeaderUnreachable,
            var raft when !raft.HasMatchedLeader || _raft.StateAge > StateAgeMax => ServerFault.Behind,
            _ => ServerFault.None,
        };

    private IReadOnlyList<ServerMember> ListServers(string datacenter)
    {
        IEnumerable<KnownServer?> known =
            datacenter == _datacenter
                ? _raft.View.Configuration.Servers.Select(_directory.Find)
                : _directory.GetServers(datacenter);
        return [.. from it in known where it is { IsAlive: true } select it.Server];
    }

    // A server does not call itself, because a host behind NAT may not reach its own advertised address.
    private Task<ServerFault> FindFaultAsync(ServerMember server, CancellationToken stopping) =>
        server.Id == _local.Value && server.Address.Datacenter == _datacenter
            ? Task.FromResult(ExamineSelf())
            : _remote.FindFaultAsync(server, SingleProbe.ResponseTimeMax, _time, stopping);

    [LoggerMessage(
        LogLevel.Warning,
        "This server cannot do its work, and other servers are alive. It therefore wakes its blocking queries and closes the xDS streams of other nodes. Run `praetor status` on another server: fault={Fault}"
    )]
    private static partial void LogUseless(ILogger logger, string fault);

    [LoggerMessage(
        LogLevel.Warning,
        "A majority of the voters cannot call the leader, so this server asks the leader to step down. Check the firewall and the MTU of the leader's host: leader={Leader}"
    )]
    private static partial void LogObjected(ILogger logger, string leader);

    /// <param name="UnreachableIn">The term in which the last probe of the leader failed; null if it has passed.</param>
    private sealed record View(Term? UnreachableIn, TimeSpan? FailingSince, bool IsUseless);
}
