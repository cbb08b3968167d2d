using Google.Protobuf;
using Packed = Praetor.Xds.Delta.VersionedResource.Types.Packed;

namespace Praetor.Xds.Delta;

/// <summary>
/// Encodes a response without copying its resources, which can have many megabytes and go to thousands of proxies at
/// once. The fields of a message may come in any order (https://protobuf.dev/programming-guides/encoding/#order).
/// </summary>
internal static class ResponsePieces
{
    public static IEnumerable<ReadOnlyMemory<byte>> Split(DeltaResponse response)
    {
        foreach (var resource in response.Resources)
        {
            var packed = resource.Resource;
            yield return EncodeHead(DeltaResponse.ResourcesFieldNumber, resource.CalculateSize());
            yield return new VersionedResource { Version = resource.Version, Name = resource.Name }.ToByteArray();
            yield return EncodeHead(VersionedResource.ResourceFieldNumber, packed.CalculateSize());
            yield return new Packed { TypeUrl = packed.TypeUrl }.ToByteArray();
            if (!packed.Value.IsEmpty)
            {
                yield return EncodeHead(Packed.ValueFieldNumber, packed.Value.Length);
                yield return packed.Value.Memory;
            }
        }

        foreach (var name in response.Removed)
        {
            yield return new DeltaResponse { Removed = { name } }.ToByteArray();
        }

        yield return new DeltaResponse
        {
            TypeUrl = response.TypeUrl,
            Nonce = response.Nonce,
            ControlPlane = response.ControlPlane,
        }.ToByteArray();
    }

    /// <summary>The tag and length of a field whose bytes follow.</summary>
    private static byte[] EncodeHead(int field, int length)
    {
        var head = new byte[CodedOutputStream.ComputeTagSize(field) + CodedOutputStream.ComputeLengthSize(length)];
        using var output = new CodedOutputStream(head);
        output.WriteTag(field, WireFormat.WireType.LengthDelimited);
        output.WriteLength(length);
        return head;
    }
}
