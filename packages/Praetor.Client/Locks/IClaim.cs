namespace Praetor.Client;

/// <summary>What differs between a lock and a semaphore: their keys, which are those of <c>consul lock</c>.</summary>
internal interface IClaim
{
    SessionBehavior Behavior { get; }

    Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        IPraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// The transaction that acquires it, and fails if the entries have changed; null while others hold it.
    /// </summary>
    KeyValueOperation[]? Acquire(IReadOnlyList<KeyValueEntry> entries, string session);

    bool IsHeld(IReadOnlyList<KeyValueEntry> entries, string session);

    KeyValueOperation Release(string session);
}
