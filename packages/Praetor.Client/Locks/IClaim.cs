namespace Praetor.Client;

/// <summary>What differs between a lock and a semaphore: their keys, which are those of <c>consul lock</c>.</summary>
internal interface IClaim
{
    /// <summary>The key of a lock, or the prefix of a semaphore.</summary>
    string Key { get; }

    SessionBehavior Behavior { get; }

    /// <summary>Whether <see cref="IsFree"/> can become true without a change of the entries.</summary>
    bool IsDelayed { get; }

    Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    );

    /// <summary>Whether a contender may try to acquire the claim now. Call it with every result of a read.</summary>
    /// <exception cref="PraetorConflictException">The entries are in use for something else.</exception>
    bool IsFree(IReadOnlyList<KeyValueEntry> entries);

    /// <summary>The transaction that acquires a free claim. It fails if another contender was faster.</summary>
    KeyValueOperation[] Acquire(IReadOnlyList<KeyValueEntry> entries, string session);

    bool IsHeld(IReadOnlyList<KeyValueEntry> entries, string session);

    KeyValueOperation Release(string session);
}
