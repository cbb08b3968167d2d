using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.State.Snapshots;

/// <summary>
/// A snapshot's <see cref="RegisterRequest"/> without the node fields that every record repeats. Decoding them would
/// leave garbage between the live records, and force the garbage collector to move them all.
/// </summary>
internal readonly struct RegistrationParts
{
    /// <exception cref="WireFormatException">The bytes are not a valid registration.</exception>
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

    /// <summary>The registration's length in bytes. Other records may follow it.</summary>
    public int Length { get; }

    public string Node { get; } = "";

    public string PeerName { get; } = "";

    public NodeService? Service { get; }

    public HealthCheck? Check { get; }

    public IReadOnlyList<HealthCheck>? Checks { get; }
}
