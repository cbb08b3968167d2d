using Google.Protobuf;
using Praetor.Xds.Delta;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

public sealed class ResponsePiecesTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(127)]
    [InlineData(128)]
    [InlineData(3 << 20)]
    public void Concatenated_pieces_decode_to_the_original_response_and_match_its_size(int length)
    {
        var resource = new VersionedResource
        {
            Name = "ä",
            Version = "1",
            Resource = new() { TypeUrl = "t", Value = ByteString.CopyFrom(new byte[length]) },
        };
        var response = new DeltaResponse
        {
            Resources = { resource, resource },
            Removed = { "a", "" },
            TypeUrl = "t",
            Nonce = "2",
            ControlPlane = new() { Identifier = "c" },
        };

        byte[] bytes = [.. ResponsePieces.Split(response).SelectMany(static it => it.ToArray())];

        Assert.Equal(response, DeltaResponse.Parser.ParseFrom(bytes));
        Assert.Equal(response.CalculateSize(), bytes.Length);
    }

    [Fact]
    public void Piecewise_encoder_covers_every_protobuf_field_of_the_response() =>
        Assert.Equal(
            [5, 3, 2],
            new[]
            {
                DeltaResponse.Descriptor,
                VersionedResource.Descriptor,
                VersionedResource.Types.Packed.Descriptor,
            }.Select(static it => it.Fields.InDeclarationOrder().Count)
        );
}
