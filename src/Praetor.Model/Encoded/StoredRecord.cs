using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>
/// Holds a typed record together with the bytes from which it was decoded. Code reads <see cref="Value"/>, while the
/// log, snapshots and state hashes use the bytes. This keeps the fields that only a newer Consul knows, and does not
/// add the fields that an older Consul did not write.
/// </summary>
/// <typeparam name="T">The type of the record, which the constructor decodes once.</typeparam>
public sealed class StoredRecord<T> : IWireRecord<StoredRecord<T>>, IContentRecord<StoredRecord<T>>
    where T : class, IWireRecord<T>
{
    /// <summary>A record without fields.</summary>
    public static readonly StoredRecord<T> Empty = new(EncodedRecord.Empty);

    /// <summary>Encodes a record that this server has created, with all of its fields.</summary>
    public StoredRecord(T value)
        : this(EncodedRecord.From(value)) { }

    /// <exception cref="WireFormatException">
    /// An encoded field has a different type than the record declares.
    /// </exception>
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
    /// Returns a copy that has the fields in which <paramref name="changed"/> differs from <see cref="Value"/>. A
    /// changed field is replaced as a whole, including any unknown fields inside it. All other fields keep their bytes.
    /// </summary>
    public StoredRecord<T> With(T changed) =>
        changed.Equals(Value)
            ? this
            : new(Content.WithChanges(EncodedRecord.From(Value), EncodedRecord.From(changed), addMissing: false));

    /// <inheritdoc cref="EncodedRecord.WithIndexes"/>
    public StoredRecord<T> WithIndexes(ulong createIndex, ulong modifyIndex) =>
        new(Content.WithIndexes(createIndex, modifyIndex));

    /// <inheritdoc cref="EncodedRecord.HeapBytes"/>
    public long HeapBytes() => Content.HeapBytes();

    /// <inheritdoc/>
    public bool SameContent(StoredRecord<T>? other) =>
        other is not null && Content.WithIndexes(0, 0).Encoded.SequenceEqual(other.Content.WithIndexes(0, 0).Encoded);
}
