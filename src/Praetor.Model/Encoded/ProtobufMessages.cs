using Google.Protobuf;
using Google.Protobuf.Collections;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>Operations on protobuf messages that the Raft log and snapshots need and the library lacks.</summary>
public static class ProtobufMessages
{
    /// <summary>Decodes a message, and fails as the decoders of the other records do.</summary>
    /// <exception cref="WireFormatException">The bytes are not a message of this type.</exception>
    public static T Decode<T>(ReadOnlySpan<byte> bytes)
        where T : IMessage<T>, new()
    {
        try
        {
            var message = new T();
            message.MergeFrom(bytes);
            return message;
        }
        catch (InvalidProtocolBufferException malformed)
        {
            throw new WireFormatException(0, $"no protobuf message {typeof(T).Name} ({malformed.Message})");
        }
    }

    /// <summary>
    /// Sorts the pairs of a map. Go writes them in random order, and equal records must have equal bytes.
    /// </summary>
    public static void SortBy<T>(this RepeatedField<T> pairs, Func<T, string> key)
    {
        var sorted = pairs.OrderBy(key, StringComparer.Ordinal).ToList();
        pairs.Clear();
        pairs.AddRange(sorted);
    }
}
