using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;
using Praetor.Model.Tests.Captures;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Fuzz;

/// <summary>Records that are kept as they came, broken.</summary>
public sealed class EncodedFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(EncodedRecord))]
    public void Decoder_survives_broken_encoded_records() =>
        DecoderFuzz.Run<WireFormatException>(
            [.. Capture.Log.Where(static it => it.Kind != "CoordinateBatchUpdate").Select(static it => it.Bytes)],
            static bytes =>
            {
                var record = EncodedRecord.Decode(bytes);
                Assert.Equal(record.Encoded, EncodedRecord.Decode(record.Encoded).Encoded);
            }
        );

    [Fact]
    [FuzzTarget(typeof(ProtobufMessages))]
    public void Decoder_survives_malformed_protobuf_records() =>
        DecoderFuzz.Run<WireFormatException>(
            [
                new StoredMessage<Peering>(
                    new()
                    {
                        Name = "name",
                        CreateIndex = 300,
                        Remote = new() { Datacenter = "inner" },
                    }
                ).Encode(),
            ],
            static bytes => new StoredMessage<Peering>(ProtobufMessages.Decode<Peering>(bytes)).Encode()
        );

    [Fact]
    [FuzzTarget(typeof(GoBase64))]
    public void Decoder_survives_broken_base64() =>
        DecoderFuzz.Run<JsonFormatException>(
            ["aGVsbG8gd29ybGQ="u8.ToArray(), "aGVs\r\nbG8="u8.ToArray(), "YQ=="u8.ToArray()],
            static bytes => Assert.InRange(GoBase64.Decode(bytes).Length, 0, bytes.Length)
        );
}
