using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.State.Snapshots;

/// <summary>
/// A <see cref="RegisterRequest"/> of a snapshot without the description of its node, which each of a node's records
/// repeats. Decoding that would leave garbage between the records that stay, and the collector would have to move them
/// all.
/// </summary>
internal readonly struct RegistrationParts
{
    /// <exception cref="WireFormatException">The bytes are no registration.</exception>
    public RegistrationParts(ReadOnlySpan<byte> value)
    {
        var reader = new MsgPackReader(value);
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            switch (reader.ReadRaw())
            {
                case var key when key.SequenceEqual("Node"u8):
                    Node = reader.ReadString();
                    break;
                case var key when key.SequenceEqual("PeerName"u8):
                    PeerName = reader.ReadString();
                    break;
                case var key when key.SequenceEqual("Service"u8):
                    Service = reader.TryReadNil() ? null : NodeService.ReadMsgPack(ref reader);
                    break;
                case var key when key.SequenceEqual("Check"u8):
                    Check = reader.TryReadNil() ? null : HealthCheck.ReadMsgPack(ref reader);
                    break;
                case var key when key.SequenceEqual("Checks"u8):
                    Checks = MsgPackCollections.ReadList(ref reader, HealthCheck.ReadMsgPack);
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        Length = reader.Position;
    }

    /// <summary>How many of the bytes the registration has; other records may follow it.</summary>
    public int Length { get; }

    public string Node { get; } = "";

    public string PeerName { get; } = "";

    public NodeService? Service { get; }

    public HealthCheck? Check { get; }

    public IReadOnlyList<HealthCheck>? Checks { get; }
}
