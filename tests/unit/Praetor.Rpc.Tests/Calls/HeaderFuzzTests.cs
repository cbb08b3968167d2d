using Praetor.Foundation.Wire;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Yamux;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Rpc.Tests.Calls;

/// <summary>What frames the messages on the server port, broken.</summary>
public sealed class HeaderFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(CallHeader))]
    [FuzzTarget(typeof(ReplyHeader))]
    [FuzzTarget(typeof(HeaderFields))]
    public void Decoder_survives_malformed_call_headers() =>
        DecoderFuzz.Run<WireFormatException>(
            [
                Written(static (ref MsgPackWriter writer) => new CallHeader(7, "KVS.Get").Write(ref writer)),
                Written(
                    static (ref MsgPackWriter writer) =>
                        new ReplyHeader("no leader", 7, "KVS.Get", "no-leader").Write(ref writer)
                ),
            ],
            static bytes =>
            {
                CallHeader.Read(bytes);
                ReplyHeader.Read(bytes);
            }
        );

    [Fact]
    [FuzzTarget(typeof(YamuxHeader))]
    public void Decoder_survives_malformed_yamux_headers() =>
        DecoderFuzz.Run<YamuxException>(
            [
                .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Captures/yamux-frames.txt"))
                    .Select(static line => Convert.FromHexString(line.Split(' ')[4])),
            ],
            static bytes =>
            {
                // The session reads this many bytes before it looks at them.
                Array.Resize(ref bytes, YamuxHeader.Size);
                YamuxHeader.Read(bytes);
            }
        );

    private delegate void Write(ref MsgPackWriter writer);

    private static byte[] Written(Write write)
    {
        var output = new System.Buffers.ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(output);
        write(ref writer);
        return output.WrittenSpan.ToArray();
    }
}
