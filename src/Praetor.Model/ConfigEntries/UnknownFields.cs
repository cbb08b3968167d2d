using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>Finds the fields of a config entry that its record type lacks, at any depth. Pure.</summary>
internal static class UnknownFields
{
    /// <summary>Whether a msgpack value has a non-empty field that decoding and encoding it again has dropped.</summary>
    /// <param name="sent">The value as a client sent it. Its depth must have been checked.</param>
    /// <param name="known">The value after that round trip, or an empty span if the whole value was dropped.</param>
    public static bool AreIn(ReadOnlySpan<byte> sent, ReadOnlySpan<byte> known)
    {
        var reader = new MsgPackReader(sent);
        if (known.IsEmpty || new MsgPackReader(known).NextKind == MsgPackKind.Nil)
        {
            return !UntypedEntryJson.IsEmpty(reader);
        }

        if (reader.NextKind is not (MsgPackKind.Map or MsgPackKind.Array) || sent.SequenceEqual(known))
        {
            return false;
        }

        var knownParts = Split(known);
        foreach (var (key, range) in Split(sent))
        {
            if (AreIn(sent[range], knownParts.TryGetValue(key, out var counterpart) ? known[counterpart] : []))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the values of a map by their keys, or the items of an array by their positions.</summary>
    private static SortedDictionary<string, Range> Split(ReadOnlySpan<byte> value)
    {
        var parts = new SortedDictionary<string, Range>(StringComparer.Ordinal);
        var reader = new MsgPackReader(value);
        var isMap = reader.NextKind == MsgPackKind.Map;
        if (!isMap && reader.NextKind != MsgPackKind.Array)
        {
            return parts;
        }

        var count = isMap ? reader.EnterMap() : reader.EnterArray();
        for (var at = 0; at < count; at++)
        {
            var key = isMap ? ReadKey(ref reader, value) : FormattableString.Invariant($"{at}");
            var start = reader.Position;
            reader.Skip();
            parts[key] = start..reader.Position;
        }

        return parts;
    }

    private static string ReadKey(ref MsgPackReader reader, ReadOnlySpan<byte> map)
    {
        if (reader.NextKind == MsgPackKind.Raw)
        {
            return reader.ReadString();
        }

        var start = reader.Position;
        reader.Skip();
        return Convert.ToHexString(map[start..reader.Position]);
    }
}
