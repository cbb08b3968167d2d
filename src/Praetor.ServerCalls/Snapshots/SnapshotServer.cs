using Praetor.Model.Membership;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>A server that can be asked to save or restore a snapshot.</summary>
/// <param name="Address">Where it listens.</param>
/// <param name="IsLost">
/// Whether its reply is no longer expected: another server leads in its place, or gossip reports it as failed. It is
/// called every second while the reply is awaited, from any thread.
/// </param>
public sealed record SnapshotServer(ServerAddress Address, Func<bool> IsLost);
