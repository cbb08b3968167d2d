namespace Praetor.Client;

/// <summary>
/// The key <c>.lock</c> lists the holders. One counts only while its session has locked a key of its own under the
/// prefix.
/// </summary>
internal sealed class SemaphoreClaim(string prefix, int limit, ReadOnlyMemory<byte> value) : IClaim
{
    // The flags by which Consul's clients recognize a semaphore.
    private const ulong Mark = 0xe0f69a2baa414de0;

    public string Key => prefix;

    public SessionBehavior Behavior => SessionBehavior.Delete;

    public bool IsDelayed => false;

    private string StateKey => prefix + ".lock";

    public Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    ) => client.KeyValue.ListAsync(prefix, query, cancellationToken);

    public bool IsFree(IReadOnlyList<KeyValueEntry> entries) =>
        ParseHolders(entries) is { } holders
            ? holders.Count < limit
            : throw new PraetorConflictException(
                $"The key {StateKey} exists, and is not a semaphore with the limit {limit}."
            );

    public KeyValueOperation[] Acquire(IReadOnlyList<KeyValueEntry> entries, string session)
    {
        var holders = ParseHolders(entries) ?? [];
        var state = new SemaphoreState(limit, holders.Append(session).ToDictionary(it => it, _ => true));
        return
        [
            new(KeyValueVerb.Lock, prefix + session)
            {
                Session = session,
                Flags = Mark,
                Value = value,
            },
            new(KeyValueVerb.Cas, StateKey)
            {
                Index = entries.FirstOrDefault(it => it.Key == StateKey)?.ModifyIndex ?? 0,
                Flags = Mark,
                Value = ApiJson.Encode(state),
            },
        ];
    }

    public bool IsHeld(IReadOnlyList<KeyValueEntry> entries, string session) =>
        ParseHolders(entries)?.Contains(session) is true;

    public KeyValueOperation Release(string session) => new(KeyValueVerb.Delete, prefix + session);

    /// <summary>Null if the key is in use for something else. A semaphore without holders takes a new limit.</summary>
    private List<string>? ParseHolders(IReadOnlyList<KeyValueEntry> entries)
    {
        if (entries.FirstOrDefault(it => it.Key == StateKey) is not { } entry)
        {
            return [];
        }

        try
        {
            var state = entry.Flags == Mark ? ApiJson.Decode<SemaphoreState>(entry.Value.Span) : null;
            var holders = (state?.Holders ?? [])
                .Keys.Intersect(entries.Select(it => it.Session).OfType<string>())
                .ToList();
            return state is not null && (state.Limit == limit || holders.Count == 0) ? holders : null;
        }
        catch (PraetorException)
        {
            return null;
        }
    }
}

internal sealed record SemaphoreState(int Limit, Dictionary<string, bool>? Holders);
