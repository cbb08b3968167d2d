namespace Praetor.Client;

/// <summary>The response to a read, with what its headers say about it.</summary>
/// <param name="value">What was read.</param>
/// <param name="index">The value of <see cref="Index"/>.</param>
public sealed class QueryResult<T>(T value, ulong index)
{
    /// <summary>What was read.</summary>
    public T Value { get; } = value;

    /// <summary>For <see cref="QueryOptions.WaitIndex"/> (<c>X-Consul-Index</c>); 0 if the endpoint has none.</summary>
    public ulong Index { get; } = index;

    /// <summary>Whether the responding server knew a leader (<c>X-Consul-KnownLeader</c>).</summary>
    public bool KnownLeader { get; init; }

    /// <summary>How long ago that server heard from the leader (<c>X-Consul-LastContact</c>).</summary>
    public TimeSpan LastContact { get; init; }

    /// <summary>
    /// Whether the server knew no leader, or had not heard from the leader for 10 seconds. A stale read returns such
    /// a result only if no other address of the client has a better one. It is always false for a result from the
    /// agent's cache, and for a blocking health query that the agent's streaming backend has served.
    /// </summary>
    public bool IsOutdated { get; init; }

    /// <summary>The position of the responding agent among the client's addresses.</summary>
    internal int Agent { get; init; }

    /// <summary>
    /// Whether items were left out because the token may not read them (<c>X-Consul-Results-Filtered-By-ACLs</c>).
    /// </summary>
    public bool IsFilteredByAcls { get; init; }

    /// <summary>The age of a result from the agent's cache (<c>Age</c>). Null if the servers were asked.</summary>
    public TimeSpan? CacheAge { get; init; }

    /// <summary>A hash of the response. A change of ACL permissions changes a response without a new index.</summary>
    internal int Fingerprint { get; init; }

    /// <summary>
    /// Returns a copy with another value. Use it to convert a result inside the read of a watch, because the copy keeps
    /// what the watch needs to detect a change.
    /// </summary>
    public QueryResult<TOther> WithValue<TOther>(TOther value) => Copy(value, Index, Agent);

    internal QueryResult<T> WithIndex(ulong index) => Copy(Value, index, Agent);

    internal QueryResult<T> WithAgent(int agent) => Copy(Value, Index, agent);

    private QueryResult<TOther> Copy<TOther>(TOther value, ulong index, int agent) =>
        new(value, index)
        {
            KnownLeader = KnownLeader,
            LastContact = LastContact,
            IsFilteredByAcls = IsFilteredByAcls,
            CacheAge = CacheAge,
            IsOutdated = IsOutdated,
            Agent = agent,
            Fingerprint = Fingerprint,
        };
}
