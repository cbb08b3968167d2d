using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls.Probing;

namespace Praetor.Agent.Servers;

// This part switches to another server even though no call to the current server has failed.
public sealed partial class RemoteServerLink
{
    // As in Consul, an agent picks a new server about this often, and less often in large pools.
    private static readonly TimeSpan RebalanceMin = TimeSpan.FromMinutes(2);
    private const double RebalancesPerSecond = 64;

    // The longest election timeout, with raft_multiplier = 10. For that long, a healthy follower still names a leader
    // that has frozen.
    private static readonly TimeSpan BehindMax = TimeSpan.FromSeconds(20);

    /// <summary>The results of the probes of this agent's servers.</summary>
    public ServerProbes Probes { get; }

    /// <summary><see cref="Servers"/> without those that waiting work should leave.</summary>
    public IReadOnlyList<ServerAddress> UsableServers => [.. Servers.Where(it => !Probes.ShouldLeave(it))];

    /// <summary>Switches servers periodically, until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var spread = TimeSpan.FromSeconds(_lan.View.Members.Length * KnownServers / RebalancesPerSecond);
            await Task.Delay(_jitter.AddTo(spread > RebalanceMin ? spread : RebalanceMin), _time, stopping);
            lock (_gate)
            {
                _choice.Rebalance();
                _choice.Prefer(Probes.Rank);
            }
        }
    }

    /// <summary>Probes the servers, and switches away from a server that fails. Runs until the agent stops.</summary>
    public Task RunProbesAsync(CancellationToken stopping) =>
        Probes.RunAsync(
            () =>
            {
                lock (_gate)
                {
                    _choice.Prefer(Probes.Rank);
                }
            },
            stopping
        );

    /// <summary>
    /// A Consul follower with a full disk responds at once and knows its leader. Only the age of its
    /// stale responses shows the fault. The age of a response from another datacenter says nothing about the server
    /// that forwarded it.
    /// </summary>
    private void NoteAge<TRequest, TReply>(ServerAddress server, TRequest request, TReply reply)
    {
        if (
            reply is QueryMeta { KnownLeader: true } meta
            && meta.LastContact.ToTimeSpan() > BehindMax
            && !IsForOtherDatacenter(server, request)
        )
        {
            Probes.NoteBehind(server);
        }
    }

    private static bool IsForOtherDatacenter<TRequest>(ServerAddress server, TRequest request) =>
        request is IServerRequest { Datacenter: { Length: > 0 } requested } && requested != server.Datacenter;

    /// <summary>Switches to the first other server that passes a probe.</summary>
    private async ValueTask<bool> TryChooseWorkingServerAsync(
        ServerAddress leaderless,
        CancellationToken cancellationToken
    )
    {
        var alive = _alive;
        foreach (var server in Servers.Where(it => it != leaderless))
        {
            if (
                alive.FirstOrDefault(it => it.Address == server) is { } member
                && await _remote.FindFaultAsync(member, SingleProbe.ResponseTimeMax, _time, cancellationToken)
                    == ServerFault.None
            )
            {
                lock (_gate)
                {
                    _choice.Choose(server);
                }

                Report(leaderless, RpcError.NoLeader);
                return true;
            }
        }

        return false;
    }
}
