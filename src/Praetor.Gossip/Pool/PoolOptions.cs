using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>The configuration of a pool and of this member. Only the tags can change later.</summary>
public sealed record PoolOptions
{
    /// <summary>The pool's name in logs and metrics: <c>lan</c> or <c>wan</c>.</summary>
    public required string Pool { get; init; }

    /// <summary>The name, tags and protocol settings of the local member.</summary>
    public required SerfOptions Member { get; init; }

    /// <summary>The label, compression and encryption settings, including the keyring.</summary>
    public LayerOptions Layers { get; init; } = new();

    /// <summary>
    /// Writes changed keys to disk, with the primary key first. If it is null, keys are not persisted. The pool
    /// responds to the query that changed the keys only after the write.
    /// </summary>
    public Func<IReadOnlyList<byte[]>, ValueTask>? KeepKeys { get; init; }

    /// <summary>The path of the snapshot file, or null to keep no snapshot.</summary>
    public string? SnapshotPath { get; init; }

    /// <summary>Whether to rejoin the members of the snapshot even if this member had left the pool.</summary>
    public bool RejoinsAfterLeave { get; init; }

    /// <summary>Networks members may come from; all when empty.</summary>
    public IReadOnlyList<IPNetwork> AllowedNetworks { get; init; } = [];

    /// <summary>The port to use for a join address that has no port.</summary>
    public int DefaultPort { get; init; } = 8301;
}

/// <summary>The network, disk, time and randomness of a pool.</summary>
public sealed record PoolSeams
{
    /// <summary>The network. The pool owns it.</summary>
    public required ITransport Transport { get; init; }

    /// <summary>Resolves the host names in join addresses.</summary>
    public required INameResolver Names { get; init; }

    /// <summary>Where the snapshot is; null if there is none.</summary>
    public IDisk? Disk { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Runs the loops that handle probes and acks, which a busy thread pool must not delay.</summary>
    public required ILoopThreads Threads { get; init; }

    /// <summary>Used to pick members and to stagger timers.</summary>
    public required Random Random { get; init; }

    /// <summary>The source of the nonces for encryption.</summary>
    public required IEntropy Entropy { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Creates the pool's meter. If it is null, the pool creates the meter itself.</summary>
    public IMeterFactory? Meters { get; init; }
}
