using Praetor.Consensus.Tests.Captures;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>The messages of real Consul 1.16.4 servers.</summary>
public sealed class WireMessageTests
{
    private static readonly MessageCodec Codec = new(new ServerId("me"), "127.0.0.1:8300");

    [Fact]
    public void Captured_messages_decode_and_encode_to_equal_bytes()
    {
        var seen = new SortedSet<RaftRpc>();
        foreach (var capture in RaftRpcCapture.All())
        {
            seen.Add(capture.Rpc);
            if (capture.Request is { } request)
            {
                Assert.Equal(Convert.ToHexString(request), Convert.ToHexString(Again(capture.Rpc, request)));
                Assert.Equal(request.Length, new MsgPackExtent().Measure(request, int.MaxValue));
            }

            if (capture.Response is { } response)
            {
                Assert.Equal(Convert.ToHexString(response), Convert.ToHexString(AgainResponse(capture.Rpc, response)));
            }
        }

        Assert.Equal([RaftRpc.AppendEntries, RaftRpc.RequestVote, RaftRpc.InstallSnapshot, RaftRpc.TimeoutNow], seen);
    }

    [Fact]
    public void Frame_is_complete_with_its_last_byte_and_never_before()
    {
        foreach (var capture in RaftRpcCapture.All().Where(capture => capture.Request?.Length < 2000))
        {
            for (var length = 0; length < capture.Request!.Length; length++)
            {
                var needed = new MsgPackExtent().Measure(capture.Request.AsSpan(0, length), int.MaxValue);
                Assert.InRange(needed, length + 1, capture.Request.Length);
            }
        }
    }

    /// <summary>The first byte says which message is read, so that the bytes of a failure say all.</summary>
    [Fact]
    [FuzzTarget(typeof(MessageCodec))]
    public void Broken_messages_are_read_or_rejected() =>
        DecoderFuzz.Run<WireFormatException>(
            [
                .. RaftRpcCapture
                    .All()
                    .Where(static capture => capture.Request?.Length < 3000)
                    .Select(static capture => (byte[])[(byte)capture.Rpc, .. capture.Request!]),
            ],
            static bytes =>
            {
                var rpc = (RaftRpc)(bytes.FirstOrDefault() % Enum.GetValues<RaftRpc>().Length);
                var message = bytes.AsSpan(Math.Min(1, bytes.Length)).ToArray();
                if (rpc == RaftRpc.InstallSnapshot)
                {
                    Codec.ReadSnapshotHead(message, ServerConfiguration.Empty);
                }
                else
                {
                    Codec.ReadRequest(rpc, message, ServerConfiguration.Empty, default);
                }
            }
        );

    private static byte[] Again(RaftRpc rpc, byte[] bytes) =>
        rpc switch
        {
            RaftRpc.AppendEntries => Again<AppendEntriesRequest>(bytes),
            RaftRpc.RequestVote => Again<RequestVoteRequest>(bytes),
            RaftRpc.InstallSnapshot => Again<InstallSnapshotRequest>(bytes),
            _ => Again<TimeoutNowRequest>(bytes),
        };

    private static byte[] AgainResponse(RaftRpc rpc, byte[] bytes) =>
        rpc switch
        {
            RaftRpc.AppendEntries => Again<AppendEntriesResponse>(bytes),
            RaftRpc.RequestVote => Again<RequestVoteResponse>(bytes),
            RaftRpc.InstallSnapshot => Again<InstallSnapshotResponse>(bytes),
            _ => Again<TimeoutNowResponse>(bytes),
        };

    private static byte[] Again<T>(byte[] bytes)
        where T : IWireRecord<T> => WireRecords.Encode(WireRecords.Decode<T>(bytes));
}
