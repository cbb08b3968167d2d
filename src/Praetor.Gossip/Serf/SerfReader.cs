using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>Reads Serf's messages: the other half of <see cref="SerfCodec"/>.</summary>
internal static class SerfReader
{
    /// <summary>Decodes a Serf message, whose first byte is its type.</summary>
    /// <exception cref="GossipFormatException">The message is malformed or exceeds a limit.</exception>
    public static SerfMessage Decode(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            throw new GossipFormatException(GossipFault.Malformed, "an empty Serf message");
        }

        try
        {
            var reader = new MsgPackReader(bytes[1..]);
            var fields = SerfFields.Read(ref reader);
            return ToMessage((SerfKind)bytes[0], fields, bytes[(1 + reader.Position)..]);
        }
        catch (WireFormatException malformed)
        {
            // Callers treat all format errors alike, so this layer throws only one type of exception.
            throw new GossipFormatException(GossipFault.Malformed, malformed.Message);
        }
    }

    /// <summary>Decodes a message. Returns null if the bytes are not a valid message.</summary>
    public static SerfMessage? TryDecode(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return Decode(bytes);
        }
        catch (GossipFormatException)
        {
            return null;
        }
    }

    private static SerfMessage ToMessage(SerfKind kind, SerfFields it, ReadOnlySpan<byte> rest) =>
        kind switch
        {
            SerfKind.Leave => new SerfMessage.Leave(it.Time, it.Node, it.Prune),
            SerfKind.Join => new SerfMessage.Join(it.Time, it.Node),
            SerfKind.UserEvent => new SerfMessage.UserEvent(it.Time, it.Name)
            {
                Payload = it.Payload,
                Coalesces = it.Coalesces,
            },
            SerfKind.Query => new SerfMessage.Query(it.Time, it.Id, it.Name)
            {
                ReplyTo = new GossipAddress(Need(it.Address), it.Port).Plain(),
                SourceNode = it.SourceNode,
                Filters = it.Filters,
                Flags = it.Flags,
                RelayFactor = it.RelayFactor,
                Timeout = it.Timeout,
                Payload = it.Payload,
            },
            SerfKind.QueryResponse => new SerfMessage.QueryResponse(it.Time, it.Id, it.From)
            {
                Flags = it.Flags,
                Payload = it.Payload,
            },
            SerfKind.PushPull => new SerfMessage.PushPull(it.Time, it.EventTime, it.QueryTime)
            {
                StatusTimes = it.StatusTimes,
                LeftMembers = it.LeftMembers,
                Events = it.Events,
            },
            SerfKind.ConflictResponse => new SerfMessage.ConflictResponse(
                new SerfMember(it.Name, Need(it.Address), it.Port, it.Status)
                {
                    Tags = it.Tags ?? WireMap<string>.Empty,
                    Versions = it.Versions,
                }
            ),
            SerfKind.KeyRequest => new SerfMessage.KeyRequest(it.Key),
            SerfKind.KeyResponse => new SerfMessage.KeyResponse(it.IsDone, it.Text)
            {
                Keys = it.Keys,
                PrimaryKey = it.PrimaryKey,
            },
            SerfKind.Relay => new SerfMessage.Relay(
                new GossipAddress(Need(it.Address), it.Port).Plain(),
                it.DestinationName,
                rest.ToArray()
            ),
            _ => throw new GossipFormatException(GossipFault.Malformed, $"a Serf message of kind {(byte)kind}"),
        };

    private static IPAddress Need(IPAddress? address) =>
        address ?? throw new GossipFormatException(GossipFault.Malformed, "a Serf message without its address");
}
