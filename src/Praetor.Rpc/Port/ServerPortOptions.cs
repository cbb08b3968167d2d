using System.Diagnostics.Metrics;
using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Rpc.Calls;
using Praetor.ServerCalls;

namespace Praetor.Rpc.Port;

/// <summary>The settings of the server port, and the handlers of its connections.</summary>
public sealed record ServerPortOptions
{
    public required IPEndPoint Address { get; init; }

    /// <summary>Returns the link that handles the calls from a client address.</summary>
    public required Func<IPAddress, IServerLink> LinkFor { get; init; }

    /// <summary>Serves a Raft connection, and completes when the connection is finished.</summary>
    public required Func<Stream, CancellationToken, Task> Raft { get; init; }

    /// <summary>Runs Raft connections on dedicated threads. If null, they run on the thread pool.</summary>
    public ILoopThreads? RaftThreads { get; init; }

    /// <summary>Serves a connection that saves or restores a snapshot. If null, such connections are closed.</summary>
    public Func<Stream, IPAddress, CancellationToken, Task>? Snapshot { get; init; }

    /// <summary>Serves a gRPC connection. If null, such connections are closed.</summary>
    public Func<Stream, IPAddress, CancellationToken, Task>? Grpc { get; init; }

    /// <summary>Serves a connection with WAN gossip packets. If null, such connections are closed.</summary>
    public Func<Stream, IPAddress, CancellationToken, Task>? GossipPackets { get; init; }

    /// <summary>Serves a connection with one WAN gossip stream. If null, such connections are closed.</summary>
    public Func<Stream, IPAddress, CancellationToken, Task>? GossipStream { get; init; }

    /// <summary>Divides the processors and the memory among the clients.</summary>
    public required FairQueue Queue { get; init; }

    /// <summary>Asked before a large request is decoded; null if every token may send one.</summary>
    public LargeRequestCheck? AuthorizeLarge { get; init; }

    /// <summary>How TLS is used at the moment.</summary>
    public Func<PortTls> Tls { get; init; } = static () => PortTls.Off;

    /// <summary>How long a client may take for its first byte, and for a TLS handshake.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How many connections a client address may have at once; 0 is no limit.</summary>
    public int ConnectionsPerClientMax { get; init; } = 100;

    /// <summary>Refuses connections before the process runs out of file descriptors.</summary>
    public DescriptorLimit? Descriptors { get; init; }

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
