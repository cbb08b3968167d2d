namespace Praetor.Foundation.Limits;

/// <summary>Estimates the memory of a request from what can be counted before it is decoded.</summary>
/// <param name="Values">All values, with the keys of maps.</param>
/// <param name="Records">The values that may stand for a record: maps and nulls.</param>
public readonly record struct DecodedSize(long Values, long Records)
{
    // An element of a list or map: a reference and a small object.
    private const int ValueBytes = 32;

    // Even a record that was sent as one byte gets all of its fields, and is encoded with them for the leader or the
    // log.
    private const int RecordBytes = 1024;

    // An ordinary registration has this many records, mostly null lists. It must not be charged to a budget.
    private const int RecordsFree = 64;

    // Real records do not nest deeper. A body that does should get a decoding error, not a memory error.
    private const int RecordsPerElementMax = 8;

    /// <summary>The memory that the decoded values take, without their texts.</summary>
    public long Bytes => Math.Max(Values * ValueBytes, (Records - RecordsFree) * RecordBytes);

    /// <summary>
    /// The memory of a reply with its texts. A server sends all fields of a record, so half of the values are names,
    /// which are not kept.
    /// </summary>
    public long EstimateReplyBytes(long length) => (sizeof(char) * length) + (Values / 2 * ValueBytes);

    /// <summary>
    /// Counts punctuation, even inside strings. Lists count as records, because config entries accept an empty list in
    /// place of a record.
    /// </summary>
    public static DecodedSize FromJson(ReadOnlySpan<byte> json) =>
        new(
            json.CountAny(",:["u8),
            Math.Min(json.CountAny("{["u8) + json.Count("null"u8), (long)RecordsPerElementMax * json.Count((byte)','))
        );
}
