using System.Buffers;
using System.Runtime.CompilerServices;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>
/// Caches the msgpack of a service's instances, which client agents request repeatedly. A server encodes an
/// <see cref="InstanceList"/> once. A client agent decodes the same bytes to the same list, and so reuses the JSON and
/// the DNS records that it has built from the list. Thread-safe.
/// </summary>
/// <remarks>
/// Lists are remembered by weak references, so they take no memory beyond the next garbage collection.
/// </remarks>
internal static class InstanceListCodec
{
    // More than the number of services that are requested often between two garbage collections. On a collision, the
    // new list replaces the old one.
    private const int Slots = 251;

    // These bytes hold the names and indexes of the first instance's checks and node.
    private const int HashedLength = 1024;

    // About 5,000 typical instances. The buffer is not charged to a memory budget, so the rest of a longer list is
    // written directly to the reply, which is charged.
    private const int SentLengthMax = 7 * 1024 * 1024;

    // The caches are separate, because a server of another version may encode the same list differently.
    private static readonly WeakReference<EncodedList?>?[] Sent = new WeakReference<EncodedList?>?[Slots];
    private static readonly WeakReference<EncodedList?>?[] Received = new WeakReference<EncodedList?>?[Slots];

    public static void Write(ref MsgPackWriter writer, IReadOnlyList<CheckServiceNode>? instances)
    {
        if (instances is not InstanceList list)
        {
            WriteEach(ref writer, instances);
            return;
        }

        var slot = GetSlot(Sent, RuntimeHelpers.GetHashCode(list));
        if (slot.TryGetTarget(out var known) && known.List == list)
        {
            writer.WriteEncoded(known.Bytes.Span);
            return;
        }

        var (output, next) = (new ArrayBufferWriter<byte>(), 0);
        var own = new MsgPackWriter(output);
        own.WriteArrayHeader(list.Count);
        while (next < list.Count && output.WrittenCount < SentLengthMax)
        {
            list[next++].WriteMsgPack(ref own);
        }

        slot.SetTarget(next == list.Count ? new EncodedList(list, output.WrittenMemory) : null);
        writer.WriteEncoded(output.WrittenSpan);
        while (next < list.Count)
        {
            list[next++].WriteMsgPack(ref writer);
        }
    }

    /// <exception cref="WireFormatException">The bytes are not a list of instances.</exception>
    public static IReadOnlyList<CheckServiceNode>? Read(ref MsgPackReader reader)
    {
        var bytes = reader.Unread;
        var hash = new HashCode();
        hash.Add(bytes.Length);
        hash.AddBytes(bytes[..Math.Min(bytes.Length, HashedLength)]);
        var slot = GetSlot(Received, hash.ToHashCode());
        if (slot.TryGetTarget(out var known) && reader.TryReadEncoded(known.Bytes.Span))
        {
            return known.List;
        }

        if (MsgPackCollections.ReadList(ref reader, CheckServiceNode.ReadMsgPack) is not { } instances)
        {
            return null;
        }

        var list = new InstanceList([.. instances]);
        slot.SetTarget(new EncodedList(list, bytes[..^reader.Unread.Length].ToArray()));
        return list;
    }

    private static void WriteEach(ref MsgPackWriter writer, IReadOnlyList<CheckServiceNode>? instances) =>
        MsgPackCollections.WriteList(ref writer, instances, static (ref output, it) => it.WriteMsgPack(ref output));

    private static WeakReference<EncodedList?> GetSlot(WeakReference<EncodedList?>?[] slots, int hash) =>
        slots[(uint)hash % Slots] ??= new(null);

    private sealed record EncodedList(InstanceList List, ReadOnlyMemory<byte> Bytes);
}
