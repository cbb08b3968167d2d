namespace Praetor.Foundation.Wire;

/// <summary>
/// Limits how deeply a client's record may nest before it is stored. JSON may nest deeper than a request on the server port, and a record
/// must be accepted or refused alike, whichever agent receives it.
/// </summary>
public static class StoredNesting
{
    // Messages put fewer than ten levels around a stored record.
    private const int DepthMax = MsgPackReader.RequestDepthMax - 16;

    /// <summary>The error text for a record that nests too deeply.</summary>
    public static readonly string Refusal = $"The request nests more than {DepthMax} levels deep";

    /// <summary>Whether a well-formed msgpack value nests too deeply to be stored.</summary>
    public static bool IsTooDeep(ReadOnlySpan<byte> encoded)
    {
        var reader = new MsgPackReader(encoded);
        return IsTooDeep(ref reader, DepthMax);
    }

    private static bool IsTooDeep(ref MsgPackReader reader, int levelsLeft)
    {
        var kind = reader.NextKind;
        if (kind is not (MsgPackKind.Map or MsgPackKind.Array))
        {
            reader.Skip();
            return false;
        }

        if (levelsLeft == 0)
        {
            return true;
        }

        for (var left = kind == MsgPackKind.Map ? 2 * reader.EnterMap() : reader.EnterArray(); left > 0; left--)
        {
            if (IsTooDeep(ref reader, levelsLeft - 1))
            {
                return true;
            }
        }

        reader.Leave();
        return false;
    }
}
