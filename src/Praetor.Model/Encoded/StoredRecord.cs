using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>
/// A typed record together with the bytes that it came in. Code reads <see cref="Value"/>; the log, snapshots and state
/// hashes get the bytes, so fields that only a newer Consul knows are kept, and fields that an older one did not write
/// are not added.
/// </summary>
/// <typeparam name="T">The record. It is decoded once, when this object is made.</typeparam>
public sealed class StoredRecord<T> : IWireRecord<StoredRecord<T>>, IContentRecord<StoredRecord<T>>
    where T : class, IWireRecord<T>
{
    /// <summary>A record without fields.</summary>
    public static readonly StoredRecord<T> Empty = new(EncodedRecord.Empty);

    /// <summary>A record that this server has made, with all of its fields.</summary>
    public StoredRecord(T value)
        : this(EncodedRecord.Of(value)) { }

    /// <exception cref="WireFormatException">A field has another type than in the record.</exception>
    internal StoredRecord(EncodedRecord content) => (Content, Value) = (content, content.As<T>());

    public T Value { get; }

    internal EncodedRecord Content { get; }

    /// <inheritdoc/>
    [SuppressMessage("Design", "CA1000", Justification = "Generated codecs call it by the name of the type.")]
    public static StoredRecord<T> ReadMsgPack(ref MsgPackReader reader)
    {
        var unread = reader.Unread;
        reader.Skip();
        return new(EncodedRecord.Decode(unread[..^reader.Unread.Length]));
    }

    /// <inheritdoc/>
    public void WriteMsgPack(ref MsgPackWriter writer) => writer.WriteEncoded(Content.Encoded);

    /// <summary>
    /// The record with the fields in which <paramref name="changed"/> differs from <see cref="Value"/>. Such a field is
    /// replaced as a whole, with any unknown fields within it; all others keep their bytes.
    /// </summary>
    public StoredRecord<T> With(T changed) =>
        changed.Equals(Value)
            ? this
            : new(Content.WithChanges(EncodedRecord.Of(Value), EncodedRecord.Of(changed), addMissing: false));

    /// <inheritdoc cref="EncodedRecord.WithIndexes"/>
    public StoredRecord<T> WithIndexes(ulong createIndex, ulong modifyIndex) =>
        new(Content.WithIndexes(createIndex, modifyIndex));

    /// <inheritdoc cref="EncodedRecord.HeapBytes"/>
    public long HeapBytes() => Content.HeapBytes();

    /// <inheritdoc/>
    public bool SameContent(StoredRecord<T>? other) =>
        other is not null && Content.WithIndexes(0, 0).Encoded.SequenceEqual(other.Content.WithIndexes(0, 0).Encoded);
}
