using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>
/// Limits the elements of all lists and maps in a request from the server port. A request is decoded before its token
/// is known, and one byte can decode to a record of 160 bytes. Do not apply the limit to log entries, snapshots or
/// replies, because what a cluster has stored must stay readable.
/// </summary>
internal static class RequestElements
{
    // Enough to register 20,000 checks, or to replicate almost a million tokens, in one call.
    private const int CountMax = 1_000_000;

    /// <exception cref="WireFormatException">There are too many elements, or the request is malformed.</exception>
    public static void Check(ReadOnlySpan<byte> request)
    {
        // Each element takes a byte, so ordinary requests need no counting.
        if (request.Length <= CountMax)
        {
            return;
        }

        // A request with a config entry is wrapped in a raw string, and the entry in it may be wrapped again.
        var reader = new MsgPackReader(request);
        var isWrapped = reader.NextKind == MsgPackKind.Raw;
        if (Count(isWrapped ? reader.ReadRaw() : request, unwraps: isWrapped) > CountMax)
        {
            throw new WireFormatException(0, $"a request of more than {CountMax} elements");
        }
    }

    private static long Count(ReadOnlySpan<byte> values, bool unwraps)
    {
        var reader = new MsgPackReader(values);
        var count = 0L;
        while (!reader.IsAtEnd)
        {
            switch (reader.NextKind)
            {
                case MsgPackKind.Map or MsgPackKind.Array:
                    count += reader.NextKind == MsgPackKind.Map ? reader.EnterMap() : reader.EnterArray();
                    reader.Leave();
                    break;
                case MsgPackKind.Raw when unwraps:
                    var raw = reader.ReadRaw();
                    var isLongMap = raw.Length > CountMax && new MsgPackReader(raw).NextKind == MsgPackKind.Map;
                    count += isLongMap ? Count(raw, unwraps: false) : 0;
                    break;
                default:
                    reader.Skip();
                    break;
            }
        }

        return count;
    }
}
