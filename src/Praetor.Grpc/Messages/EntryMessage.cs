using Google.Protobuf;
using Praetor.Foundation;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;

namespace Praetor.Grpc.Messages;

/// <summary>
/// Converts a stored config entry from msgpack to Consul's protobuf message <c>ConfigEntry</c>, by
/// <see cref="EntrySchema"/>. Fields that Consul 1.16 does not have are left out.
/// </summary>
internal static class EntryMessage
{
    // So that an entry is encoded once, and not for each subscriber.
    private static readonly KeptEncodings<ConfigEntry, ByteString> Encoded = new();

    private delegate void Content(CodedOutputStream output, ref MsgPackReader reader);

    /// <summary>The bytes of the message, for a kind that has a topic.</summary>
    /// <exception cref="WireFormatException">A field has the wrong type for this kind of config entry.</exception>
    public static ByteString GetBytes(ConfigEntry entry) => Encoded.GetOrAdd(entry, Encode, static it => it.Length);

    private static ByteString Encode(ConfigEntry entry)
    {
        var (kind, number, message) = entry.Kind switch
        {
            ConfigEntryKinds.Mesh => (1, 5, "MeshConfig"),
            ConfigEntryKinds.ServiceResolver => (2, 6, "ServiceResolver"),
            ConfigEntryKinds.IngressGateway => (3, 7, "IngressGateway"),
            ConfigEntryKinds.ServiceIntentions => (4, 8, "ServiceIntentions"),
            ConfigEntryKinds.ServiceDefaults => (5, 9, "ServiceDefaults"),
            ConfigEntryKinds.InlineCertificate => (6, 14, "InlineCertificate"),
            ConfigEntryKinds.ApiGateway => (7, 10, "APIGateway"),
            ConfigEntryKinds.BoundApiGateway => (8, 11, "BoundAPIGateway"),
            ConfigEntryKinds.HttpRoute => (9, 13, "HTTPRoute"),
            ConfigEntryKinds.TcpRoute => (10, 12, "TCPRoute"),
            ConfigEntryKinds.SamenessGroup => (11, 15, "SamenessGroup"),
            ConfigEntryKinds.JwtProvider => (12, 16, "JWTProvider"),
            _ => throw new InvariantException($"The kind {entry.Kind} has no topic."),
        };
        var content = new MsgPackReader(entry.Content.Encoded);
        return Nested(
            ref content,
            (output, ref reader) =>
            {
                WriteNumber(output, 1, (ulong)kind);
                WriteBytes(output, 2, ByteString.CopyFromUtf8(entry.Name));
                WriteBytes(output, 3, ByteString.Empty);
                WriteBytes(output, 4, CommonMessages.ToIndexMessage(entry).ToByteString());
                WriteValue(output, number, message, ref reader);
            }
        );
    }

    /// <summary>Writes one field, or for a list or a map one for each element. Nil is left out.</summary>
    private static void WriteField(CodedOutputStream output, int number, string type, ref MsgPackReader reader)
    {
        if (reader.NextKind == MsgPackKind.Array)
        {
            for (var left = reader.EnterArray(); left > 0; left--)
            {
                WriteValue(output, number, type, ref reader);
            }

            reader.Leave();
        }
        else if (type is ['{', .. var values, '}'])
        {
            for (var left = reader.EnterMap(); left > 0; left--)
            {
                WriteBytes(output, number, Nested(ref reader, (pair, ref from) => WritePair(pair, values, ref from)));
            }

            reader.Leave();
        }
        else if (!reader.TryReadNil() && !(type.Length == 0 && reader.TryReadEncoded([0xa0])))
        {
            WriteValue(output, number, type, ref reader);
        }
    }

    private static void WritePair(CodedOutputStream output, string type, ref MsgPackReader reader)
    {
        // The keys of a bound gateway's service map are records, not strings.
        var key = reader.NextKind == MsgPackKind.Map ? ServiceName.ReadMsgPack(ref reader).Name : reader.ReadString();
        WriteBytes(output, 1, ByteString.CopyFromUtf8(key));
        WriteValue(output, 2, type, ref reader);
    }

    private static void WriteValue(CodedOutputStream output, int number, string type, ref MsgPackReader reader)
    {
        if (type is ['=', .. var texts])
        {
            WriteNumber(output, number, (ulong)Math.Max(0, Array.IndexOf(texts.Split(','), reader.ReadString())));
        }
        else if (type.Length > 0)
        {
            WriteBytes(output, number, EncodeMessage(type, ref reader));
        }
        else if (reader.NextKind is MsgPackKind.Boolean or MsgPackKind.Whole)
        {
            WriteNumber(
                output,
                number,
                reader.NextKind == MsgPackKind.Boolean ? Convert.ToUInt64(reader.ReadBoolean())
                    : reader.IsNextUInt64 ? reader.ReadUInt64()
                    : unchecked((ulong)reader.ReadInt64())
            );
        }
        else
        {
            WriteBytes(output, number, ByteString.CopyFrom(reader.ReadRaw()));
        }
    }

    private static ByteString EncodeMessage(string type, ref MsgPackReader reader) =>
        type switch
        {
            "Duration" => reader.ReadDuration().ToMessage().ToByteString(),
            "Timestamp" => EncodeTimestamp(reader.ReadTime()),
            "Struct" => DynamicMessage.ToBytes(MsgPackCollections.ReadMap(ref reader, MsgPackDynamic.Read)),
            ['[', .. var element, ']'] => Nested(
                ref reader,
                (output, ref from) => WriteField(output, 1, element, ref from)
            ),
            _ => Nested(ref reader, (output, ref from) => WriteFields(output, EntrySchema.Messages[type], ref from)),
        };

    private static ByteString EncodeTimestamp(GoTime time) =>
        new Google.Protobuf.WellKnownTypes.Timestamp
        {
            Seconds = time.Seconds - (DateTimeOffset.UnixEpoch.Ticks / TimeSpan.TicksPerSecond),
            Nanos = time.Nanoseconds,
        }.ToByteString();

    private static void WriteFields(
        CodedOutputStream output,
        (string Name, string Type)[] fields,
        ref MsgPackReader reader
    )
    {
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            var name = reader.ReadString();
            if (Array.FindIndex(fields, field => field.Name == name && name is not ("+" or "-")) is var at and >= 0)
            {
                WriteField(output, at + 1, fields[at].Type, ref reader);
            }
            else
            {
                reader.Skip();
            }
        }

        reader.Leave();
        if (Array.IndexOf(fields, ("+", "")) is var meta and >= 0)
        {
            WriteBytes(output, meta + 1, ByteString.Empty);
        }
    }

    private static ByteString Nested(ref MsgPackReader reader, Content write)
    {
        using var bytes = new MemoryStream();

        // Most messages are a few bytes long, and the default buffer has 4 KiB.
        using (var output = new CodedOutputStream(bytes, bufferSize: 64, leaveOpen: true))
        {
            write(output, ref reader);
        }

        return UnsafeByteOperations.UnsafeWrap(bytes.GetBuffer().AsMemory(0, (int)bytes.Length));
    }

    private static void WriteNumber(CodedOutputStream output, int number, ulong value)
    {
        if (value != 0)
        {
            output.WriteTag(number, WireFormat.WireType.Varint);
            output.WriteUInt64(value);
        }
    }

    private static void WriteBytes(CodedOutputStream output, int number, ByteString value)
    {
        output.WriteTag(number, WireFormat.WireType.LengthDelimited);
        output.WriteBytes(value);
    }
}
