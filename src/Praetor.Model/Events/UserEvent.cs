using Praetor.Foundation.Wire;

namespace Praetor.Model.Events;

/// <summary>A user event, as agents list it. <see cref="UserEventCodec"/> is its form in gossip.</summary>
[JsonRecord]
public sealed partial record UserEvent
{
    /// <summary>A UUID that identifies this firing of the event.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of the event.</summary>
    public string Name { get; init; } = "";

    /// <summary>The data of the event, or null if the event has no data.</summary>
    public byte[]? Payload { get; init; }

    /// <summary>A regular expression. If it is set, only nodes with a matching name accept the event.</summary>
    public string NodeFilter { get; init; } = "";

    /// <summary>A regular expression. If it is set, only nodes with a matching service accept the event.</summary>
    public string ServiceFilter { get; init; } = "";

    /// <summary>
    /// A regular expression. If it is set, the service in <c>ServiceFilter</c> must have a matching tag.
    /// </summary>
    public string TagFilter { get; init; } = "";

    /// <summary>The version of the event's format.</summary>
    public int Version { get; init; }

    /// <summary>
    /// The event's Lamport time in the gossip pool. The value is 0 in the response to the client that fired the event.
    /// </summary>
    public ulong LTime { get; init; }
}
