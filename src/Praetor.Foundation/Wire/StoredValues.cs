namespace Praetor.Foundation.Wire;

/// <summary>
/// Validates a client's record before it is stored, so that JSON and RPC accept the same records and both can return
/// them. JSON may nest deeper than msgpack, and msgpack has numbers that JSON lacks.
/// </summary>
public static class StoredValues
{
    // No record has more fields, and no metadata more pairs.
    private const int FieldsMax = 64;

    // Messages put fewer than ten levels around a stored record.
    private const int DepthMax = MsgPackReader.RequestDepthMax - 16;

    private const string NotFinite = "The request has a number that is infinite or NaN";

    /// <summary>The error text for a record that nests too deeply.</summary>
    public static readonly string TooDeep = $"The request nests more than {DepthMax} levels deep";

    /// <summary>Why a well-formed msgpack value may not be stored; null if it may.</summary>
    public static string? Validate(ReadOnlySpan<byte> encoded)
    {
        var reader = new MsgPackReader(encoded);
        return Validate(ref reader, DepthMax);
    }

    /// <summary>
    /// Counts the elements that cost as much as a record, in a value that <see cref="Validate(ReadOnlySpan{byte})"/>
    /// accepts. These are all maps, the scalars in arrays, and the scalar values of maps with more keys than any record
    /// has. A nil in such a position decodes to a record.
    /// </summary>
    public static int RecordsIn(ReadOnlySpan<byte> encoded)
    {
        var reader = new MsgPackReader(encoded);
        return RecordsIn(ref reader, isItem: false);
    }

    private static int RecordsIn(ref MsgPackReader reader, bool isItem)
    {
        var kind = reader.NextKind;
        if (kind is not (MsgPackKind.Map or MsgPackKind.Array))
        {
            reader.Skip();
            return isItem ? 1 : 0;
        }

        var isMap = kind == MsgPackKind.Map;
        var count = isMap ? 1 : 0;
        var length = isMap ? 2 * reader.EnterMap() : reader.EnterArray();
        for (var left = length; left > 0; left--)
        {
            count += RecordsIn(ref reader, isItem: !isMap || (length > 2 * FieldsMax && left % 2 == 1));
        }

        reader.Leave();
        return count;
    }

    private static string? Validate(ref MsgPackReader reader, int levelsLeft)
    {
        var kind = reader.NextKind;
        if (kind == MsgPackKind.Fraction)
        {
            return double.IsFinite(reader.ReadDouble()) ? null : NotFinite;
        }

        if (kind is not (MsgPackKind.Map or MsgPackKind.Array))
        {
            reader.Skip();
            return null;
        }

        if (levelsLeft == 0)
        {
            return TooDeep;
        }

        for (var left = kind == MsgPackKind.Map ? 2 * reader.EnterMap() : reader.EnterArray(); left > 0; left--)
        {
            if (Validate(ref reader, levelsLeft - 1) is { } fault)
            {
                return fault;
            }
        }

        reader.Leave();
        return null;
    }
}
