namespace Praetor.Client;

/// <summary>One key, locked by the holder's session.</summary>
internal sealed class LockClaim(string key, LockOptions options, TimeProvider time) : IClaim
{
    // The flags by which Consul's clients recognize a lock.
    private const ulong Mark = 0x2ddccbc058a50c18;

    // The entry's index if the last read showed a holder, and otherwise 0.
    private ulong _heldIndex;
    private long? _vanishedAt;

    public string Key => key;

    public SessionBehavior Behavior => SessionBehavior.Release;

    public bool IsDelayed { get; private set; }

    public async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    )
    {
        var found = await client.KeyValue.GetAsync(key, query, cancellationToken).ConfigureAwait(false);
        return found.WithValue<IReadOnlyList<KeyValueEntry>>(found.Value is null ? [] : [found.Value]);
    }

    public bool IsFree(IReadOnlyList<KeyValueEntry> entries)
    {
        var entry = entries.Count > 0 ? entries[0] : null;
        // Clients that use ?acquire directly set no flags. The lock index shows that the key has been locked before.
        if (entry is not (null or { Flags: Mark } or { Flags: 0, LockIndex: > 0 }))
        {
            throw new PraetorConflictException($"The key {key} exists, and is not a lock. Choose another key.");
        }

        // A restore of an older snapshot, or a deletion of the key, takes the lock away without its holder's knowledge.
        // The servers start no lock delay in these cases, so the contender keeps the delay itself.
        if (_heldIndex > (entry?.ModifyIndex ?? 0))
        {
            _vanishedAt = time.GetTimestamp();
        }

        _heldIndex = entry is { Session.Length: > 0 } ? entry.ModifyIndex : 0;
        IsDelayed = _vanishedAt is { } vanished && time.GetElapsedTime(vanished) < options.LockDelay;
        return _heldIndex == 0 && !IsDelayed;
    }

    public KeyValueOperation[] Acquire(IReadOnlyList<KeyValueEntry> entries, string session) =>
        [
            new(KeyValueVerb.Lock, key)
            {
                Session = session,
                Flags = Mark,
                Value = options.Value,
            },
        ];

    public bool IsHeld(IReadOnlyList<KeyValueEntry> entries, string session) =>
        entries.Any(it => it.Session == session);

    public KeyValueOperation Release(string session) =>
        new(KeyValueVerb.Unlock, key) { Session = session, Flags = Mark };
}
