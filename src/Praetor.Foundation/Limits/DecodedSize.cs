namespace Praetor.Foundation.Limits;

/// <summary>Estimates the memory of a request from what can be counted before it is decoded.</summary>
/// <param name="Values">All values, with the keys of maps.</param>
/// <param name="Records">The values that may stand for a record: maps and nulls.</param>
public readonly record struct DecodedSize(long Values, long Records)
{
    // An element of a list or map: a reference and a small object.
    private const int ValueBytes = 32;

    // A record gets all its fields, and is encoded with them for the leader or the log, also if it was sent as one byte.
    private const int RecordBytes = 1024;

    // An ordinary registration has so many, most of them lists that are null. It must stay outside of the budgets.
    private const int RecordsFree = 64;

    /// <summary>The memory that the decoded values take, without their texts.</summary>
    public long Bytes => Math.Max(Values * ValueBytes, (Records - RecordsFree) * RecordBytes);

    /// <summary>An upper bound: punctuation within strings counts too.</summary>
    public static DecodedSize OfJson(ReadOnlySpan<byte> json) =>
        new(json.CountAny(",:["u8), json.Count((byte)'{') + json.Count("null"u8));
}
