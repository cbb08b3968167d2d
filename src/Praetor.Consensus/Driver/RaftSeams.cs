using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>The disk, clock, network and other dependencies of a node.</summary>
public sealed record RaftSeams
{
    /// <summary>
    /// Where log, term, vote and snapshots live. A <see cref="MemoryDisk"/> for a node that persists nothing.
    /// </summary>
    public required IDisk Disk { get; init; }

    public required IStateMachine Machine { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>For election timeouts; used by the node's own loop only.</summary>
    public required Random Random { get; init; }

    public required ILoopThreads Threads { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>If null, the node cannot reach other servers.</summary>
    public IRaftDialer? Dialer { get; init; }

    /// <summary>
    /// If null, addresses come only from the Raft configuration, and all servers are assumed to support pre-vote.
    /// </summary>
    public IRaftPeers? Peers { get; init; }

    /// <summary>If null, the node creates a meter that belongs to no factory.</summary>
    public IMeterFactory? Meters { get; init; }
}
