using System.Buffers;
using Google.Protobuf;

namespace Praetor.Xds.Delta;

/// <summary>
/// Counts the fields of a <see cref="DeltaRequest"/> before it is decoded. Any client can send this request. Decoding 4
/// MiB of very short names would take half a second, and many times 4 MiB of memory.
/// </summary>
internal static class RequestFields
{
    // Each resource that a proxy has takes four fields. This is enough for the maximum of 28,000 resources of one type,
    // plus a node of 100 KiB.
    private const int CountMax = 160 * 1024;
    private const int FieldLengthMin = 2;

    /// <exception cref="InvalidProtocolBufferException">The request is malformed.</exception>
    public static bool AreFew(ReadOnlySequence<byte> request) =>
        request.Length <= CountMax * FieldLengthMin || CountIn(request.ToArray(), isInner: false) <= CountMax;

    /// <summary>
    /// Stops counting above the limit. The node is deeply nested, so its fields are estimated from its length.
    /// </summary>
    private static long CountIn(byte[] message, bool isInner)
    {
        using var input = new CodedInputStream(message);
        var count = 0L;
        for (; count <= CountMax && input.ReadTag() is not 0 and var tag; count++)
        {
            var isMessage = !isInner && WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited;
            switch (WireFormat.GetTagFieldNumber(tag))
            {
                case DeltaRequest.NodeFieldNumber when isMessage:
                    count += input.ReadBytes().Length / FieldLengthMin;
                    break;
                case DeltaRequest.InitialVersionsFieldNumber or DeltaRequest.RejectionFieldNumber when isMessage:
                    count += CountIn(input.ReadBytes().ToByteArray(), isInner: true);
                    break;
                default:
                    input.SkipLastField();
                    break;
            }
        }

        return count;
    }
}
