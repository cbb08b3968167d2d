using System.Buffers;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>
/// A Consul record that is kept in its msgpack form. Replacing a field leaves all other fields intact, including those
/// that only a newer Consul knows. Only this project accesses fields by name. Other projects use the typed records of
/// <see cref="StoredRecord{T}"/> and <see cref="ConfigEntries.ConfigEntry"/>.
/// </summary>
/// <remarks>
/// Maps are sorted by key at every depth, so equal records have equal bytes, whichever server encoded them. Field names
/// are UTF-8. A lookup is a linear scan, and records have 5 to 25 fields.
/// </remarks>
public sealed class EncodedRecord : IRaftIndexed
{
    private readonly byte[] _encoded;

    // The last result of As. Threads may race to set it: each stores an immutable record that was decoded from the same
    // bytes.
    private object? _decoded;

    // Set once FindUnknownFields has found none, which is true of nearly all records.
    private bool _isAllKnown;

    private EncodedRecord(byte[] encoded) => _encoded = encoded;

    /// <summary>A record without fields.</summary>
    public static EncodedRecord Empty { get; } = new([0x80]);

    /// <inheritdoc/>
    public ulong CreateIndex => Number("CreateIndex"u8);

    /// <inheritdoc/>
    public ulong ModifyIndex => Number("ModifyIndex"u8);

    /// <summary>
    /// The field <c>Name</c>. It is cached, because validation reads it in loops and a megabyte of other fields may
    /// precede it.
    /// </summary>
    internal string Name => field ??= Text("Name"u8);

    /// <summary>The record as a msgpack map.</summary>
    public ReadOnlySpan<byte> Encoded => _encoded;

    /// <summary>Reads a map that takes up all of the bytes; a nil is a record without fields.</summary>
    /// <exception cref="WireFormatException">The bytes are not a map, or more bytes follow the map.</exception>
    public static EncodedRecord Decode(ReadOnlySpan<byte> bytes) => Decode(bytes, MsgPackReader.StoredDepthMax);

    internal static EncodedRecord Decode(ReadOnlySpan<byte> bytes, int depthMax)
    {
        var reader = new MsgPackReader(bytes, depthMax);
        if (reader.NextKind is not (MsgPackKind.Map or MsgPackKind.Nil))
        {
            throw new WireFormatException(0, "no map");
        }

        var output = new ArrayBufferWriter<byte>(bytes.Length);
        CanonicalMsgPack.Copy(ref reader, bytes, output);
        if (!reader.IsAtEnd)
        {
            throw new WireFormatException(reader.Position, $"{bytes.Length - reader.Position} bytes after the end");
        }

        return new EncodedRecord(output.WrittenSpan.ToArray());
    }

    /// <summary>Encodes a typed record.</summary>
    public static EncodedRecord From<T>(T record)
        where T : IWireRecord<T> => Decode(WireRecords.Encode(record));

    /// <summary>The fields that the record's type does not have. Always pass the same type for one record.</summary>
    internal EncodedRecord FindUnknownFields<T>()
        where T : class, IWireRecord<T>
    {
        var unknown = _isAllKnown ? Empty : Without(From(As<T>()));
        _isAllKnown = unknown == Empty;
        return unknown;
    }

    /// <summary>Decodes the fields as a typed record, ignoring unknown fields. The result is cached.</summary>
    /// <exception cref="WireFormatException">A field has a different type than the record declares.</exception>
    public T As<T>()
        where T : class, IWireRecord<T>
    {
        if (_decoded is not T record)
        {
            _decoded = record = WireRecords.Decode<T>(_encoded);
        }

        return record;
    }

    /// <summary>
    /// Estimates the memory of the encoded and decoded forms together, in bytes. Decoding doubles the size of strings.
    /// </summary>
    public long HeapBytes()
    {
        var extent = new MsgPackExtent();
        extent.Measure(_encoded, int.MaxValue);
        var byRecords =
            (3L * _encoded.Length) + (HeapSize.EstimateObject(fields: 8) * StoredValues.RecordsIn(_encoded));

        // A small map looks like a record, but each of its keys and values is an object.
        var byValues = _encoded.Length + (extent.Decoded with { Records = 0 }).Bytes;
        return HeapSize.EstimateBytes(Math.Max(byRecords, byValues));
    }

    /// <summary>Whether the record has the field, and it is not nil.</summary>
    public bool Has(ReadOnlySpan<byte> name) => Field(name) is { IsEmpty: false } value && value[0] != 0xc0;

    /// <summary>Reads a string field, which is empty if missing.</summary>
    public string Text(ReadOnlySpan<byte> name)
    {
        var value = Field(name);
        return value.IsEmpty ? "" : new MsgPackReader(value).ReadString();
    }

    /// <summary>Reads an integer field, which is 0 if missing.</summary>
    public ulong Number(ReadOnlySpan<byte> name)
    {
        var value = Field(name);
        return value.IsEmpty ? 0 : new MsgPackReader(value).ReadUInt64();
    }

    /// <summary>Reads a nested record, which is null if missing or nil.</summary>
    public EncodedRecord? Record(ReadOnlySpan<byte> name) =>
        Has(name) ? new EncodedRecord(RequireMap(Field(name)).ToArray()) : null;

    /// <summary>Reads a list of records, which is empty if missing.</summary>
    public IReadOnlyList<EncodedRecord> Records(ReadOnlySpan<byte> name)
    {
        var value = FieldOrNil(name);
        var reader = new MsgPackReader(value);
        var records = new EncodedRecord[reader.EnterArray()];
        for (var i = 0; i < records.Length; i++)
        {
            var start = reader.Position;
            reader.Skip();
            records[i] = new EncodedRecord(RequireMap(value[start..reader.Position]).ToArray());
        }

        return records;
    }

    /// <summary>Returns the encoded value of a field, or an empty span if it is missing.</summary>
    public ReadOnlySpan<byte> Field(ReadOnlySpan<byte> name)
    {
        var reader = new MsgPackReader(_encoded);
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            var isWanted = reader.ReadRaw().SequenceEqual(name);
            var start = reader.Position;
            reader.Skip();
            if (isWanted)
            {
                return _encoded.AsSpan(start, reader.Position - start);
            }
        }

        return [];
    }

    /// <summary>Returns a copy with a field set to a string.</summary>
    public EncodedRecord With(ReadOnlySpan<byte> name, string value) =>
        With(name, value, static (ref writer, text) => writer.WriteString(text));

    /// <summary>Returns a copy with a field set to an integer.</summary>
    public EncodedRecord With(ReadOnlySpan<byte> name, ulong value) =>
        With(name, value, static (ref writer, number) => writer.WriteUInt64(number));

    /// <summary>Returns a copy with a field set to a list of records.</summary>
    public EncodedRecord With(ReadOnlySpan<byte> name, IReadOnlyList<EncodedRecord> value)
    {
        var output = new ArrayBufferWriter<byte>();
        new MsgPackWriter(output).WriteArrayHeader(value.Count);
        foreach (var record in value)
        {
            output.Write(record._encoded);
        }

        return WithEncoded(name, output.WrittenSpan);
    }

    /// <summary>Returns a copy with a field set to nil.</summary>
    public EncodedRecord WithNil(ReadOnlySpan<byte> name) => WithEncoded(name, [0xc0]);

    /// <summary>Returns a copy with the given Raft indexes.</summary>
    public EncodedRecord WithIndexes(ulong createIndex, ulong modifyIndex) =>
        With("CreateIndex"u8, createIndex).With("ModifyIndex"u8, modifyIndex);

    /// <summary>Returns a copy to which the differences between two records are applied.</summary>
    /// <param name="first">The known fields before a change.</param>
    /// <param name="second">The known fields after it.</param>
    /// <param name="addMissing">Whether unchanged fields that this record lacks are added too.</param>
    public EncodedRecord WithChanges(EncodedRecord first, EncodedRecord second, bool addMissing)
    {
        var changed = this;
        var reader = new MsgPackReader(second._encoded);
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            var name = reader.ReadRaw();
            var start = reader.Position;
            reader.Skip();
            var value = second._encoded.AsSpan(start, reader.Position - start);
            if ((addMissing && changed.Field(name).IsEmpty) || !first.Field(name).SequenceEqual(value))
            {
                changed = changed.WithEncoded(name, value);
            }
        }

        return changed;
    }

    /// <summary>
    /// Returns the fields whose names the other record lacks, or <see cref="Empty"/> if there are none.
    /// </summary>
    public EncodedRecord Without(EncodedRecord other)
    {
        var known = other.Fields().Select(static field => field.Name).ToHashSet(StringComparer.Ordinal);
        var rest = Fields().FindAll(field => !known.Contains(field.Name));
        if (rest.Count == 0)
        {
            return Empty;
        }

        var output = new ArrayBufferWriter<byte>();
        new MsgPackWriter(output).WriteMapHeader(rest.Count);
        rest.ForEach(field => output.Write(_encoded.AsSpan(field.Pair)));
        return new EncodedRecord(output.WrittenSpan.ToArray());
    }

    private List<(string Name, Range Pair)> Fields()
    {
        List<(string, Range)> fields = [];
        var reader = new MsgPackReader(_encoded);
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            var (start, name) = (reader.Position, reader.ReadString());
            reader.Skip();
            fields.Add((name, start..reader.Position));
        }

        return fields;
    }

    /// <summary>Returns a copy in which a field is replaced or added.</summary>
    /// <param name="name">The field.</param>
    /// <param name="value">One msgpack value, with its maps sorted by key.</param>
    public EncodedRecord WithEncoded(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        var reader = new MsgPackReader(_encoded);
        var count = reader.EnterMap();
        var output = new ArrayBufferWriter<byte>(_encoded.Length + name.Length + value.Length + 8);
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(Field(name).IsEmpty ? count + 1 : count);
        var isWritten = false;
        for (; count > 0; count--)
        {
            var start = reader.Position;
            var order = reader.ReadRaw().SequenceCompareTo(name);
            reader.Skip();
            if (order >= 0 && !isWritten)
            {
                writer.WriteRaw(name);
                output.Write(value);
                isWritten = true;
            }

            if (order != 0)
            {
                output.Write(_encoded.AsSpan(start, reader.Position - start));
            }
        }

        if (!isWritten)
        {
            writer.WriteRaw(name);
            output.Write(value);
        }

        return new EncodedRecord(output.WrittenSpan.ToArray());
    }

    private EncodedRecord With<T>(ReadOnlySpan<byte> name, T value, MsgPackWrite<T> write)
    {
        var output = new ArrayBufferWriter<byte>(16);
        var writer = new MsgPackWriter(output);
        write(ref writer, value);
        return WithEncoded(name, output.WrittenSpan);
    }

    private ReadOnlySpan<byte> FieldOrNil(ReadOnlySpan<byte> name)
    {
        var value = Field(name);
        return value.IsEmpty ? [0xc0] : value;
    }

    private static ReadOnlySpan<byte> RequireMap(ReadOnlySpan<byte> value) =>
        new MsgPackReader(value).NextKind is MsgPackKind.Map or MsgPackKind.Nil
            ? value
            : throw new WireFormatException(0, "another value instead of a map");
}
