using System.Buffers;
using Praetor.Consensus;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;

namespace Praetor.TestKit.Consensus;

/// <summary>The codec of the real transport, for the servers of a simulated cluster.</summary>
internal static class SimWire
{
    public static (RaftRpc Rpc, byte[] Bytes) Encode(RaftMessage request)
    {
        var output = new ArrayBufferWriter<byte>();
        CreateCodec(request.From).WriteRequest(request, output);
        return ((RaftRpc)output.WrittenSpan[0], output.WrittenSpan[1..].ToArray());
    }

    public static RaftMessage Decode(RaftRpc rpc, byte[] bytes, SimServer to) =>
        CreateCodec(to.Id).ReadRequest(rpc, bytes, to.Core!.Configuration, to.Core.Term); // Not null: messages reach servers that are up.

    public static byte[] EncodeReply(RaftRpc rpc, RaftMessage reply)
    {
        var output = new ArrayBufferWriter<byte>();
        CreateCodec(reply.From).WriteReply(rpc, reply, output);
        return output.WrittenSpan.ToArray();
    }

    public static RaftMessage? DecodeReply(RaftMessage request, byte[] bytes) =>
        CreateCodec(request.From).ReadReply(request, bytes, ServerConfiguration.Empty, out _);

    private static MessageCodec CreateCodec(ServerId server) => new(server, $"{server}:8300");
}

/// <summary>Sends a reply on its way.</summary>
internal sealed class SimReplyAddress(Action<RaftMessage> send) : IReplyAddress
{
    public void Reply(RaftMessage reply) => send(reply);
}
