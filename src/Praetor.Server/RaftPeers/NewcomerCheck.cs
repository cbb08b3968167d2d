using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Finds out whether a server that is not a Raft peer has the log of another cluster. As a peer, it would lose that log,
/// or would keep entries that only seem to match the leader's.
/// </summary>
internal sealed class NewcomerCheck(RaftNode raft, IRemoteServers remote, ServerSettings settings, TimeProvider time)
{
    // A reachable server lists its peers at once. The timeout is short because autopilot waits for this check.
    private static readonly TimeSpan PeersTimeout = TimeSpan.FromSeconds(2);

    // The requests have no token, because the server may be untrusted, and cannot validate tokens without a leader.
    private readonly DCSpecificRequest _request = new() { Datacenter = settings.Datacenter, AllowStale = true };

    /// <returns>
    /// The addresses of the other cluster's servers. The list is empty if the server has no log, or this cluster's log.
    /// The result is an error if the server does not respond.
    /// </returns>
    public async ValueTask<RpcResult<string[]>> FindOtherClusterAsync(
        ServerMember server,
        CancellationToken cancellationToken
    )
    {
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server.Address, StatusMethods.Peers, _request, ended),
            PeersTimeout,
            time,
            cancellationToken
        );
        if (!result.TryGet(out var peers, out var error))
        {
            return error;
        }

        if (peers is not { Count: > 0 } || (raft.Identity.Id is { } own && server.RaftClusterId == own))
        {
            return Array.Empty<string>();
        }

        if ((await ReadPeerIdsAsync(server, cancellationToken)).TryGet(out var ids, out error))
        {
            // The server's own ID proves nothing, because a former peer may have bootstrapped a cluster since.
            return RpcResult.Success<string[]>(
                ids.Any(it => it != server.Id && raft.Identity.HasBeenPeer(new ServerId(it))) ? [] : [.. peers]
            );
        }

        return server.IsPraetor
            ? error
            : RpcResult.Success<string[]>(IsReturningConsul(server, peers) ? [] : [.. peers]);
    }

    private async ValueTask<RpcResult<string[]>> ReadPeerIdsAsync(
        ServerMember server,
        CancellationToken cancellationToken
    )
    {
        var result = await remote.CallAsync(
            server.Address,
            OperatorMethods.RaftGetConfiguration,
            _request,
            cancellationToken
        );
        if (result.TryGet(out var remembered, out _))
        {
            return (remembered.Servers ?? []).Select(static it => it.ID).ToArray();
        }

        var open = await remote.CallAsync(server.Address, StatusMethods.RaftServerIds, _request, cancellationToken);
        return open.TryGet(out var ids, out var error) ? (ids ?? []).ToArray() : error;
    }

    /// <summary>
    /// Consul with ACLs reveals only the addresses of its peers. A cluster with an ID may have reused the addresses of a
    /// lost cluster, so it must also remember the server's node ID.
    /// </summary>
    private bool IsReturningConsul(ServerMember server, IReadOnlyList<string> peers) =>
        raft.View.Configuration.Servers.Any(it => peers.Contains(it.Address))
        && (raft.Identity.Id is null || raft.Identity.HasBeenPeer(new ServerId(server.Id)));
}
