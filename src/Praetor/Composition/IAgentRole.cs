using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Serf;
using Praetor.Links;
using Praetor.Links.Readers;
using Praetor.Links.Snapshots;

namespace Praetor.Composition;

/// <summary>
/// What the agent is in its datacenter: it answers requests itself as a server, or sends them to servers. Everything
/// else of an agent is the same for both, see <see cref="AgentNode"/>, which owns the role and calls its members in the
/// order written here.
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

    /// <summary>The way to a particular server.</summary>
    IRemoteServers Remote { get; }

    /// <summary>Who reads keys and services at this agent.</summary>
    RecentReads Reads { get; }

    /// <summary>Resolves tokens: a server from its state, a client by asking servers.</summary>
    TokenResolver Tokens { get; }

    /// <summary>Saves and restores the state of the servers.</summary>
    ISnapshotLink Snapshots { get; }

    /// <summary>Reads what the role keeps on the disk; nothing runs yet.</summary>
    /// <exception cref="Foundation.Storage.StorageException">The disk fails, or holds something unexpected.</exception>
    ValueTask StartAsync(CancellationToken cancellationToken);

    /// <summary>Starts the role's loops; they run until stopping.</summary>
    void Run(Background background, CancellationToken stopping);

    /// <summary>Applies a reloaded configuration, as far as the role can without a restart. From any thread.</summary>
    void Apply(AgentConfig config);

    /// <summary>
    /// A member of the datacenter's gossip pool joined, failed, left or changed. From any thread; does not wait.
    /// </summary>
    void MemberChanged(SerfEvent.Member change);

    /// <summary>The role's part of <c>consul info</c>, by group and name.</summary>
    IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Stats(LocalAgent agent);

    /// <summary>
    /// The agent is about to stop: another server must lead, if this one does. Returns when it does, or cannot.
    /// </summary>
    ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken);

    /// <summary>Answers every blocking query with the current state: the agent is about to stop.</summary>
    void EndWaits();
}
