using System.Buffers;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Events;

/// <summary>
/// Encodes user events for gossip. An event must fit into 512 bytes. The codec is handwritten, because Consul uses
/// short field names and the newer msgpack format only here.
/// </summary>
public static class UserEventCodec
{
    private const string Payload = "p";
    private const string NodeFilter = "nf";
    private const string ServiceFilter = "sf";
    private const string TagFilter = "tf";

    /// <summary>
    /// Encodes an event with sorted keys, and omits an empty payload or filter. The gossip pool carries the Lamport
    /// time separately.
    /// </summary>
    public static byte[] Encode(UserEvent it)
    {
        var output = new ArrayBufferWriter<byte>(256);
        var writer = new MsgPackWriter(output);
        var count =
            3
            + (it.Payload is { Length: > 0 } ? 1 : 0)
            + (it.NodeFilter.Length > 0 ? 1 : 0)
            + (it.ServiceFilter.Length > 0 ? 1 : 0)
            + (it.TagFilter.Length > 0 ? 1 : 0);
        writer.WriteMapHeader(count);
        WriteText(ref writer, "ID", it.ID);
        WriteText(ref writer, "n", it.Name);
        WriteAny(ref writer, NodeFilter, it.NodeFilter);
        if (it.Payload is { Length: > 0 } payload)
        {
            writer.WriteString(Payload);
            writer.WriteNewBytes(payload);
        }

        WriteAny(ref writer, ServiceFilter, it.ServiceFilter);
        WriteAny(ref writer, TagFilter, it.TagFilter);
        writer.WriteString("v");
        writer.WriteInt64(it.Version);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Decodes an event received by gossip.</summary>
    /// <param name="bytes">The payload of the gossip event.</param>
    /// <param name="time">The Lamport time of the gossip event.</param>
    /// <exception cref="WireFormatException">The bytes are not a user event.</exception>
    public static UserEvent Decode(ReadOnlySpan<byte> bytes, ulong time)
    {
        var reader = new MsgPackReader(bytes);
        var it = new UserEvent { LTime = time };
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            switch (reader.ReadString())
            {
                case "ID":
                    it = it with { ID = reader.ReadString() };
                    break;
                case "n":
                    it = it with { Name = reader.ReadString() };
                    break;
                case Payload:
                    it = it with { Payload = reader.ReadBytes() };
                    break;
                case NodeFilter:
                    it = it with { NodeFilter = reader.ReadString() };
                    break;
                case ServiceFilter:
                    it = it with { ServiceFilter = reader.ReadString() };
                    break;
                case TagFilter:
                    it = it with { TagFilter = reader.ReadString() };
                    break;
                case "v":
                    it = it with { Version = reader.ReadInt32() };
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        return it;
    }

    private static void WriteText(ref MsgPackWriter writer, string key, string value)
    {
        writer.WriteString(key);
        writer.WriteNewText(value);
    }

    private static void WriteAny(ref MsgPackWriter writer, string key, string value)
    {
        if (value.Length > 0)
        {
            WriteText(ref writer, key, value);
        }
    }
}
