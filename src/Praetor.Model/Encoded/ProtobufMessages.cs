using Google.Protobuf;
using Google.Protobuf.Collections;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>What the log and snapshots need of generated messages, beside what the library offers.</summary>
public static class ProtobufMessages
{
    /// <summary>Decodes a message, and fails as the decoders of the other records do.</summary>
    /// <exception cref="WireFormatException">The bytes are no such message.</exception>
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
    /// Sorts the pairs of a map. Go writes them in an order that differs each time, and equal records must have equal
    /// bytes.
    /// </summary>
    public static void SortBy<T>(this RepeatedField<T> pairs, Func<T, string> key)
    {
        var sorted = pairs.OrderBy(key, StringComparer.Ordinal).ToList();
        pairs.Clear();
        pairs.AddRange(sorted);
    }
}
