using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;

namespace Praetor.Model.Subscriptions;

/// <summary>
/// What a subscription delivers. First the present instances, then <see cref="SnapshotEnd"/>, then each change; and
/// <see cref="SubscriptionEnd"/> last, if the server ended it.
/// </summary>
public abstract record SubscriptionEvent;

/// <summary>Instances as they are now.</summary>
/// <param name="Index">
/// The Raft index of the change; in a snapshot, the index that a blocking query answers with.
/// </param>
/// <param name="Changes">The instances that one log entry changed, by node and ID; one instance in a snapshot.</param>
public sealed record InstancesChanged(ulong Index, IReadOnlyList<InstanceChange> Changes) : SubscriptionEvent
{
    /// <summary>
    /// Whether the changes are sent as a batch. A batch stays one when the caller may read only one of its instances.
    /// </summary>
    public bool IsBatch { get; init; } = Changes.Count > 1;
}

/// <summary>Configuration entries that were written or deleted. Of a deleted one only the name is known.</summary>
public sealed record EntriesChanged(ulong Index, IReadOnlyList<(ConfigEntry Entry, bool IsGone)> Changes)
    : SubscriptionEvent;

/// <summary>Names of ordinary services that got their first instance, or lost their last.</summary>
public sealed record NamesChanged(ulong Index, IReadOnlyList<(string Name, bool IsGone)> Changes) : SubscriptionEvent;

/// <summary>
/// An event of a server that has entries or names, as its protobuf message. No agent reads it; a server forwards it to
/// its subscriber.
/// </summary>
public sealed record UnreadEvent(ReadOnlyMemory<byte> Message) : SubscriptionEvent;

/// <summary>The instances so far are all there were at this index.</summary>
public sealed record SnapshotEnd(ulong Index) : SubscriptionEvent;

/// <summary>
/// The subscription cannot continue at the index that was asked for: the caller must forget what it has.
/// </summary>
public sealed record SnapshotBegin : SubscriptionEvent;

/// <summary>The server ended the subscription.</summary>
public sealed record SubscriptionEnd(CallStatus Status) : SubscriptionEvent;

/// <summary>An instance that was written, or that is gone.</summary>
/// <param name="Instance">
/// The instance with its node and checks. Of one that is gone other servers send only the node's name and the service.
/// </param>
/// <param name="IsGone">Whether the service no longer has the instance.</param>
public readonly record struct InstanceChange(CheckServiceNode Instance, bool IsGone);
