using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries;

/// <summary>A configuration entry of the service mesh, of any kind.</summary>
/// <param name="Kind">One of <see cref="ConfigEntryKinds"/>, or a kind that only a newer Consul knows.</param>
/// <param name="Content">Its fields.</param>
public sealed record ConfigEntry(string Kind, EncodedRecord Content)
{
    /// <summary>Its name; the kinds of which there is only one entry do not all write it down.</summary>
    public string Name => Kind == ConfigEntryKinds.Mesh ? ConfigEntryKinds.Mesh : Content.Text("Name"u8);

    /// <summary>The entry as a record of its kind. Fields that the record does not have are left out.</summary>
    /// <exception cref="WireFormatException">A peer has sent fields of other types.</exception>
    public T As<T>()
        where T : IConfigEntryRecord<T> => WireRecords.Decode<T>(Content.Encoded);

    /// <summary>Appends the entry as Consul shows it.</summary>
    public void WriteJson(Utf8JsonWriter writer)
    {
        if (ConfigEntryKinds.FindWritable(Kind) is { } kind)
        {
            kind.WriteJson(writer, this);
        }
        else
        {
            UntypedEntryJson.Write(writer, this);
        }
    }

    /// <summary>
    /// The entry with a hash of its fields, but for indexes and status: entries with equal hashes say the same. Consul computes another
    /// number, and both keep the one that they are given.
    /// </summary>
    public ConfigEntry WithHash()
    {
        // FNV-1a, 64 bits: http://www.isthe.com/chongo/tech/comp/fnv/
        var hash = 0xcbf29ce484222325;
        foreach (var value in Content.WithIndexes(0, 0).WithNil("Status"u8).With("Hash"u8, 0).Encoded)
        {
            hash = (hash ^ value) * 0x100000001b3;
        }

        return this with
        {
            Content = Content.With("Hash"u8, hash),
        };
    }

    /// <summary>Reads the fields of an entry from the one value that has them.</summary>
    /// <exception cref="WireFormatException">The bytes are no entry.</exception>
    internal static EncodedRecord ReadContent(ReadOnlySpan<byte> value, int depthMax = MsgPackReader.StoredDepthMax)
    {
        var reader = new MsgPackReader(value);
        return EncodedRecord.Decode(reader.NextKind == MsgPackKind.Raw ? reader.ReadRaw() : value, depthMax);
    }

    /// <summary>Appends the fields as Consul does.</summary>
    internal void WriteContent(ref MsgPackWriter writer)
    {
        if (Kind == ConfigEntryKinds.ProxyDefaults)
        {
            // This kind encodes itself, and what does stands in a raw string of its own.
            writer.WriteRaw(Content.Encoded);
        }
        else
        {
            writer.WriteEncoded(Content.Encoded);
        }
    }
}
