using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Wire;

/// <summary>Binary forms that stand within messages, broken.</summary>
public sealed class WireFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(GoTime))]
    public void Decoder_survives_broken_binary_times() =>
        DecoderFuzz.Run(
            [
                [1, 0, 0, 0, 14, 0xd7, 0x8a, 0xec, 0, 0, 0, 0, 0, 0xff, 0xff],
                [1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 60],
            ],
            static bytes => GoTime.TryRead(bytes, out var time) && time.ToString() is not null
        );

    [Fact]
    [FuzzTarget(typeof(MsgPackLength))]
    [FuzzTarget(typeof(MsgPackDynamic))]
    public void Decoder_survives_broken_values_of_any_type() =>
        DecoderFuzz.Run<WireFormatException>(
            [
                [
                    0x82,
                    0xa1,
                    0x61,
                    0x93,
                    1,
                    0xcd,
                    1,
                    0,
                    0xc0,
                    0xa1,
                    0x62,
                    0xcb,
                    0x40,
                    9,
                    0x21,
                    0xfb,
                    0x54,
                    0x44,
                    0x2d,
                    0x18,
                ],
                [0xdc, 0, 3, 0xc3, 0xd9, 1, 0x61, 0xc4, 2, 1, 2],
            ],
            static bytes =>
            {
                var length = MsgPackLength.Measure(bytes);
                var reader = new MsgPackReader(bytes);
                MsgPackDynamic.Read(ref reader);
                Assert.Equal(length, reader.Position);
            }
        );
}
