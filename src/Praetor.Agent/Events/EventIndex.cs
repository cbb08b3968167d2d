using System.Buffers.Binary;
using Praetor.Model.Events;

namespace Praetor.Agent.Events;

/// <summary>
/// The <c>X-Consul-Index</c> of events, made from the UUID of the last one. It differs after each event but does not
/// grow, because agents have no common counter.
/// </summary>
public static class EventIndex
{
    /// <summary>
    /// The index of a list; 1 for an empty one, since a client that sends 0 does not wait and would poll without pause.
    /// </summary>
    public static ulong Compute(IReadOnlyList<UserEvent> events) => events is [.., var last] ? Compute(last.ID) : 1;

    private static ulong Compute(string id)
    {
        // Other agents may send any text as an ID. An ID that is not a UUID gets the index of an empty list.
        if (!Guid.TryParseExact(id, "D", out var uuid))
        {
            return 1;
        }

        Span<byte> bytes = stackalloc byte[16];
        uuid.TryWriteBytes(bytes, bigEndian: true, out _);
        return BinaryPrimitives.ReadUInt64BigEndian(bytes) ^ BinaryPrimitives.ReadUInt64BigEndian(bytes[8..]);
    }
}
