using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Server.Takeover;

/// <summary>What a server that has found Consul's Raft log does next.</summary>
internal abstract record TakeoverStep
{
    /// <summary>Gossip has not yet detected that Consul has stopped, or Consul is running on another host.</summary>
    internal sealed record WaitForFailure : TakeoverStep;

    /// <summary>The cluster may still need Consul's log, so nothing may change.</summary>
    internal sealed record WaitForLeader(string Reason) : TakeoverStep;

    /// <summary>The cluster has a quorum without the old server, but may still count that server as a peer.</summary>
    /// <param name="UnconfirmedPeer">The address of a peer that has not confirmed the leader's configuration.</param>
    internal sealed record RemoveOldServer(string UnconfirmedPeer) : TakeoverStep;

    /// <summary>No present or future leader counts the old server as a peer.</summary>
    internal sealed record Proceed : TakeoverStep;
}

/// <summary>
/// Finds out from the other servers whether the cluster has removed the old server for good. This server's own port
/// must be closed. docs/decisions/0017-taking-over-from-consul.md has the safety argument.
/// </summary>
/// <remarks>
/// The survey uses only calls that need no ACL token, because an agent token may not read the Raft configuration. Those
/// calls show neither IDs, nor who votes, nor what is committed. So every peer must confirm, and not only a majority.
/// </remarks>
internal sealed class TakeoverSurvey(IRemoteServers remote, TimeProvider time)
{
    // This is enough for a TLS handshake with a busy server. After a timeout, the next survey tries again.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    /// <param name="nodeName">The name of the old server, which is also this server's name.</param>
    /// <param name="servers">The servers of the datacenter that gossip reports as alive.</param>
    public async ValueTask<TakeoverStep> NextAsync(
        string nodeName,
        IReadOnlyList<ServerAddress> servers,
        CancellationToken cancellationToken
    )
    {
        if (servers.Any(it => it.Name == nodeName))
        {
            return new TakeoverStep.WaitForFailure();
        }

        var before = await Task.WhenAll(servers.Select(it => ReadAsync(it, cancellationToken)));
        if (before.Where(static it => it.Leader == it.Server.Address).MaxBy(static it => it.LastTerm) is not { } leader)
        {
            var reasons = before.Select(static it => $"{it.Server.Name}: {it.Error?.Text ?? "not the leader"}");
            return new TakeoverStep.WaitForLeader(
                string.Join("; ", reasons.DefaultIfEmpty("no other server is alive"))
            );
        }

        // Only a leader with a quorum serves a consistent read. ACLs filter this read's result, but do not deny it.
        var read = new NodeSpecificRequest
        {
            Datacenter = leader.Server.Datacenter,
            Node = nodeName,
            RequireConsistent = true,
        };
        if ((await CallAsync(leader.Server, CatalogMethods.NodeServices, read, cancellationToken)).Error is { } error)
        {
            return new TakeoverStep.WaitForLeader($"{leader.Server.Name}: {error.Text}");
        }

        // The servers respond at different times. Two equal rounds show that they all agreed at the same time.
        var after = await Task.WhenAll(servers.Select(it => ReadAsync(it, cancellationToken)));
        var unconfirmed = leader
            .Peers.Append(leader.Server.Address)
            .FirstOrDefault(peer => !HasConfirmed(before, peer, leader) || !HasConfirmed(after, peer, leader));
        return unconfirmed is null ? new TakeoverStep.Proceed() : new TakeoverStep.RemoveOldServer(unconfirmed);
    }

    private static bool HasConfirmed(Response[] round, string peer, Response leader) =>
        Array.Find(round, it => it.Server.Address == peer) is { } response
        && response.Leader == leader.Leader
        && response.LastTerm == leader.LastTerm
        && response.Peers.Contains(peer)
        && response.Peers.SequenceEqual(leader.Peers);

    private async Task<Response> ReadAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var query = new DCSpecificRequest { Datacenter = server.Datacenter, AllowStale = true };
        var leader = CallAsync(server, StatusMethods.Leader, query, cancellationToken);
        var peers = CallAsync(server, StatusMethods.Peers, query, cancellationToken);
        var stats = CallAsync(server, StatusMethods.RaftStats, new EmptyRequest(), cancellationToken);
        await Task.WhenAll(leader, peers, stats);
        return ((await leader).Error ?? (await peers).Error ?? (await stats).Error) is { } error
            ? new Response(server, Leader: "", Peers: [], LastTerm: 0, error)
            : new Response(server, (await leader).Value, (await peers).Value ?? [], (await stats).Value.LastTerm);
    }

    private async Task<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        await CallDeadline.RunAsync(
            ended => remote.CallAsync(server, method, request, ended),
            CallTimeout,
            time,
            cancellationToken
        );

    private sealed record Response(
        ServerAddress Server,
        string Leader,
        IReadOnlyList<string> Peers,
        ulong LastTerm,
        RpcError? Error = null
    );
}
