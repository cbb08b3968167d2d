using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>
/// The metadata of every read reply: how fresh the data is, and the index for the next blocking query.
/// </summary>
public abstract record QueryMeta
{
    /// <summary>The version of the result. A blocking query waits for a higher index.</summary>
    public ulong Index { get; init; }

    /// <summary>The time since the responding server last heard from the leader.</summary>
    public GoDuration LastContact { get; init; }

    /// <summary>Whether the responding server knows a leader.</summary>
    public bool KnownLeader { get; init; }

    /// <summary>
    /// The consistency mode of the read, which is <c>leader</c>, <c>consistent</c> or <c>stale</c>. The value can be
    /// empty.
    /// </summary>
    public string ConsistencyLevel { get; init; } = "";

    /// <summary>Whether the content was omitted because it has not changed.</summary>
    public bool NotModified { get; init; }

    /// <summary>The source of the result, which is 0 for a blocking query and 1 for a stream.</summary>
    public int Backend { get; init; }

    /// <summary>Whether results were omitted because the ACL token may not read them.</summary>
    [FieldName("ResultsFilteredByACLs")]
    public bool ResultsFilteredByAcls { get; init; }
}
