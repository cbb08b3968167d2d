using System.Buffers;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;

namespace Praetor.Server.Commands;

/// <summary>The form of a command in the log: its type in one byte, then its record in msgpack.</summary>
internal static class Command
{
    /// <summary>With this bit in the first byte, a server that does not know the type may skip the entry.</summary>
    public const byte IgnoreUnknownFlag = 128;

    // A larger buffer is not kept for the thread's next command.
    private const int ScratchBytesMax = 4096;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? Scratch;

    /// <summary>
    /// Returns an array of the exact size, because the log keeps thousands of commands in memory and the garbage
    /// collector moves them.
    /// </summary>
    public static ReadOnlyMemory<byte> Encode<T>(MessageType type, T record)
        where T : IWireRecord<T>
    {
        var buffer = Scratch ?? new ArrayBufferWriter<byte>(512);
        buffer.ResetWrittenCount();
        buffer.GetSpan(1)[0] = EncodeFirstByte(type);
        buffer.Advance(1);
        WireRecords.Encode(record, buffer);
        Scratch = buffer.Capacity <= ScratchBytesMax ? buffer : null;
        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>A command that is a list of records.</summary>
    public static ReadOnlyMemory<byte> EncodeList<T>(MessageType type, IReadOnlyList<T> records)
        where T : IWireRecord<T>
    {
        var buffer = new ArrayBufferWriter<byte>(512);
        buffer.GetSpan(1)[0] = EncodeFirstByte(type);
        buffer.Advance(1);
        var writer = new MsgPackWriter(buffer);
        MsgPackCollections.WriteList(ref writer, records, static (ref to, record) => record.WriteMsgPack(ref to));
        return buffer.WrittenMemory;
    }

    /// <summary>A command that is a protobuf message.</summary>
    public static ReadOnlyMemory<byte> EncodeMessage(MessageType type, IMessage message)
    {
        var command = new byte[1 + message.CalculateSize()];
        command[0] = EncodeFirstByte(type);
        message.WriteTo(command.AsSpan(1));
        return command;
    }

    /// <summary>
    /// Sets the ignore-unknown flag for every type except those that Consul 1.16 writes without it. New types therefore
    /// get the flag too. Without the flag, an unknown type crashes a Consul server at every start.
    /// </summary>
    private static byte EncodeFirstByte(MessageType type) =>
        type
            is MessageType.Register
                or MessageType.Deregister
                or MessageType.Kvs
                or MessageType.Session
                or MessageType.Tombstone
                or (>= MessageType.PreparedQuery and <= MessageType.Autopilot)
                or (>= MessageType.AclBootstrap and <= MessageType.ConnectCA)
                or (>= MessageType.AclTokenSet and <= MessageType.AclPolicyDelete)
                or (>= MessageType.ConfigEntry and <= MessageType.AclAuthMethodDelete)
                or MessageType.FederationState
                or MessageType.SystemMetadata
                or (>= MessageType.PeeringWrite and <= MessageType.PeeringSecretsWrite)
                or MessageType.ResourceOperation
                or MessageType.UpdateVirtualIP
            ? (byte)type
            : (byte)((byte)type | IgnoreUnknownFlag);
}
