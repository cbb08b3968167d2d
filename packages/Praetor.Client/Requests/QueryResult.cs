namespace Praetor.Client;

/// <summary>The response to a read, with what its headers say about it.</summary>
/// <param name="Value">What was read.</param>
/// <param name="Index">
/// For <see cref="QueryOptions.WaitIndex"/> (<c>X-Consul-Index</c>); 0 if the endpoint has none.
/// </param>
public sealed record QueryResult<T>(T Value, ulong Index)
{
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

    internal QueryResult<TOther> With<TOther>(TOther value) =>
        new(value, Index)
        {
            KnownLeader = KnownLeader,
            LastContact = LastContact,
            IsFilteredByAcls = IsFilteredByAcls,
            CacheAge = CacheAge,
            IsOutdated = IsOutdated,
            Agent = Agent,
            Fingerprint = Fingerprint,
        };
}
