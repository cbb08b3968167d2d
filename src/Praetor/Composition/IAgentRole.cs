using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Composition;

/// <summary>
/// The part of an agent that differs between servers and clients. A server handles requests itself, and a client sends
/// them to servers. <see cref="AgentNode"/> owns the role, and calls its members in the order of their declaration.
/// </summary>
internal interface IAgentRole : IAsyncDisposable
{
    /// <summary>The queue in front of all HTTP, RPC and gRPC handlers of the agent.</summary>
    FairQueue Queue { get; }

    /// <summary>Returns the bytes of the state, and of a second state that a restore is building.</summary>
    (long State, long Restoring) MeasureState();

    /// <summary>
    /// Calls a server. The agent and its interfaces use it through the <see cref="ServerLinkChain"/>.
    /// </summary>
    IServerLink Link { get; }

    /// <summary>Calls a specific server.</summary>
    IRemoteServers Remote { get; }

    /// <summary>Records which clients read KV entries and services from this agent.</summary>
    RecentReads Reads { get; }

    /// <summary>Resolves tokens: a server from its state, a client by asking servers.</summary>
    TokenResolver Tokens { get; }

    /// <summary>Saves and restores the state of the servers.</summary>
    ISnapshotLink Snapshots { get; }

    /// <summary>Loads the role's data from disk, without starting any loops.</summary>
    /// <exception cref="Foundation.Storage.StorageException">The disk fails, or holds something unexpected.</exception>
    ValueTask StartAsync(CancellationToken cancellationToken);

    /// <summary>Starts the role's loops, which run until the token is cancelled.</summary>
    void Run(Background background, CancellationToken stopping);

    /// <summary>Applies the reloaded settings that need no restart. Thread-safe.</summary>
    void Apply(AgentConfig config);

    /// <summary>Reports that a LAN member has joined, failed, left or changed. Thread-safe and non-blocking.</summary>
    void MemberChanged(SerfEvent.Member change);

    /// <summary>Whether a server belongs to this agent's Raft cluster, and the leader admits it. Thread-safe.</summary>
    bool IsInOwnCluster(ServerMember server);

    /// <summary>The role's part of <c>consul info</c>, by group and name.</summary>
    IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Stats(LocalAgent agent);

    /// <summary>
    /// Transfers the leadership before a shutdown, if this server has it. Returns when the transfer has succeeded or
    /// failed.
    /// </summary>
    ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken);

    /// <summary>Completes every blocking query with the current state, before a shutdown.</summary>
    void EndWaits();
}
