using Praetor.Model.Membership;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>Opens connections for snapshots to other servers.</summary>
public interface ISnapshotDialer
{
    /// <summary>Connects to the server and sends the RPC type byte that selects the snapshot protocol.</summary>
    /// <exception cref="IOException">The server is unreachable, and no request was sent.</exception>
    ValueTask<SnapshotChannel> DialAsync(ServerAddress server, CancellationToken cancellationToken);
}

/// <summary>A connection for one snapshot.</summary>
/// <param name="Stream">The bidirectional stream. Disposing it closes the connection.</param>
/// <param name="EndSending">Half-closes the connection, which tells the server that the archive is complete.</param>
public sealed record SnapshotChannel(Stream Stream, Func<ValueTask> EndSending);
