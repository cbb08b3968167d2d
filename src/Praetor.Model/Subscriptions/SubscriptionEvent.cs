using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;

namespace Praetor.Model.Subscriptions;

/// <summary>
/// An event of a subscription. The current instances come first, then <see cref="SnapshotEnd"/>, and then each change.
/// If the server closes the subscription, <see cref="SubscriptionEnd"/> comes last.
/// </summary>
public abstract record SubscriptionEvent;

/// <summary>Instances as they are now.</summary>
/// <param name="Index">The Raft index of the change; in a snapshot, the index that a blocking query returns.</param>
/// <param name="Changes">The instances that one log entry changed, by node and ID; one instance in a snapshot.</param>
public sealed record InstancesChanged(ulong Index, IReadOnlyList<InstanceChange> Changes) : SubscriptionEvent
{
    /// <summary>
    /// Whether the changes are sent as a batch. A batch remains a batch even if the caller may read only one of its
    /// instances.
    /// </summary>
    public bool IsBatch { get; init; } = Changes.Count > 1;
}

/// <summary>Config entries that were written or deleted. A deleted config entry has only its name.</summary>
public sealed record EntriesChanged(ulong Index, IReadOnlyList<(ConfigEntry Entry, bool IsGone)> Changes)
    : SubscriptionEvent;

/// <summary>Names of ordinary services that got their first instance, or lost their last.</summary>
public sealed record NamesChanged(ulong Index, IReadOnlyList<(string Name, bool IsGone)> Changes) : SubscriptionEvent;

/// <summary>
/// The undecoded protobuf message of a server's event with config entries or names. No agent reads it. A server only
/// forwards it to its subscriber.
/// </summary>
public sealed record UnreadEvent(ReadOnlyMemory<byte> Message) : SubscriptionEvent;

/// <summary>Marks the end of the snapshot: all instances at this index have been sent.</summary>
public sealed record SnapshotEnd(ulong Index) : SubscriptionEvent;

/// <summary>The subscription cannot resume at the requested index, so the caller must discard its data.</summary>
public sealed record SnapshotBegin : SubscriptionEvent;

/// <summary>The server ended the subscription.</summary>
public sealed record SubscriptionEnd(CallStatus Status) : SubscriptionEvent;

/// <summary>An instance that was written, or that is gone.</summary>
/// <param name="Instance">
/// The instance with its node and checks. For a removed instance, other servers send only the node's name and the
/// service.
/// </param>
/// <param name="IsGone">Whether the service no longer has the instance.</param>
public readonly record struct InstanceChange(CheckServiceNode Instance, bool IsGone);
