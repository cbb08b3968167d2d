namespace Praetor.Foundation.Limits;

/// <summary>Estimates the memory of a request from what can be counted before it is decoded.</summary>
/// <param name="Values">All values, with the keys of maps.</param>
/// <param name="Records">The values that may stand for a record: maps and nulls.</param>
public readonly record struct DecodedSize(long Values, long Records)
{
    // An element of a list or map: a reference and a small object.
    private const int ValueBytes = 32;

    // A record gets all its fields, and is encoded with them for the leader or the log, also if it was sent as one
    // byte.
    private const int RecordBytes = 1024;

    // An ordinary registration has so many, most of them lists that are null. It must stay outside of the budgets.
    private const int RecordsFree = 64;

    // Records do not nest deeper. A body that does gets the error of its decoder, and not that of a full budget.
    private const int RecordsPerElementMax = 8;

    /// <summary>The memory that the decoded values take, without their texts.</summary>
    public long Bytes => Math.Max(Values * ValueBytes, (Records - RecordsFree) * RecordBytes);

    /// <summary>
    /// The memory of a reply with its texts. A server sends all fields of a record, so half of the values are names,
    /// which are not kept.
    /// </summary>
    public long OfReply(long length) => (sizeof(char) * length) + (Values / 2 * ValueBytes);

    /// <summary>
    /// Punctuation within strings counts too. Configuration entries also take an empty list for a record.
    /// </summary>
    public static DecodedSize OfJson(ReadOnlySpan<byte> json) =>
        new(
            json.CountAny(",:["u8),
            Math.Min(json.CountAny("{["u8) + json.Count("null"u8), (long)RecordsPerElementMax * json.Count((byte)','))
        );
}
