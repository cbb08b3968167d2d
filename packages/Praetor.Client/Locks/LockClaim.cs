namespace Praetor.Client;

/// <summary>One key, locked by the holder's session.</summary>
internal sealed class LockClaim(string key, ReadOnlyMemory<byte> value) : IClaim
{
    // The flags by which Consul's clients recognize a lock.
    private const ulong Mark = 0x2ddccbc058a50c18;

    public SessionBehavior Behavior => SessionBehavior.Release;

    public async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        IPraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    )
    {
        var found = await client.KeyValue.GetAsync(key, query, cancellationToken).ConfigureAwait(false);
        return found.With<IReadOnlyList<KeyValueEntry>>(found.Value is null ? [] : [found.Value]);
    }

    public KeyValueOperation[]? Acquire(IReadOnlyList<KeyValueEntry> entries, string session) =>
        entries switch
        {
            [{ Flags: not Mark }] => throw new PraetorConflictException($"The key {key} exists, and is not a lock."),
            [{ Session.Length: > 0 }] => null,
            _ =>
            [
                new(KeyValueVerb.Lock, key)
                {
                    Session = session,
                    Flags = Mark,
                    Value = value,
                },
            ],
        };

    public bool IsHeld(IReadOnlyList<KeyValueEntry> entries, string session) =>
        entries.Any(it => it.Session == session);

    public KeyValueOperation Release(string session) =>
        new(KeyValueVerb.Unlock, key) { Session = session, Flags = Mark };
}
