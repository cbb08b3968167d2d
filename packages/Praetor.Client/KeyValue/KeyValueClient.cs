namespace Praetor.Client;

internal sealed partial class KeyValueClient(ApiTransport transport) : IKeyValueClient
{
    public async Task<QueryResult<KeyValueEntry?>> GetAsync(
        string key,
        QueryOptions? options,
        CancellationToken cancellationToken
    )
    {
        var found = await transport
            .ListAsync(
                new ApiRequest(HttpMethod.Get, "kv/", options).For(key).OrAbsent(),
                ApiJson.Default.KeyValueEntryArray,
                cancellationToken
            )
            .ConfigureAwait(false);
        return found.With(found.Value is [var entry, ..] ? entry : null);
    }

    public Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ListAsync(
        string prefix,
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            Below(prefix, options).With("recurse", ""),
            ApiJson.Default.KeyValueEntryArray,
            cancellationToken
        );

    public Task<QueryResult<IReadOnlyList<string>>> ListKeysAsync(
        string prefix,
        string? separator,
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            Below(prefix, options).With("keys", "").With("separator", separator),
            ApiJson.Default.StringArray,
            cancellationToken
        );

    public Task PutAsync(
        string key,
        ReadOnlyMemory<byte> value,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "kv/", options).For(key) with
            {
                Body = value,
            },
            cancellationToken
        );

    public Task PutStringAsync(
        string key,
        string value,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) => PutAsync(key, System.Text.Encoding.UTF8.GetBytes(value), options, cancellationToken);

    public Task<bool> TryPutAsync(
        string key,
        ReadOnlyMemory<byte> value,
        ulong modifyIndex,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ReadAsync(
            new ApiRequest(HttpMethod.Put, "kv/", options).For(key).With("cas", $"{modifyIndex}") with
            {
                Body = value,
            },
            ApiJson.Default.Boolean,
            cancellationToken
        );

    public Task DeleteAsync(string key, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(new ApiRequest(HttpMethod.Delete, "kv/", options).For(key), cancellationToken);

    public Task DeleteTreeAsync(string prefix, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Delete, "kv/", options).For(prefix).With("recurse", ""),
            cancellationToken
        );

    public async Task<IReadOnlyList<KeyValueEntry>> TransactAsync(
        IEnumerable<KeyValueOperation> operations,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) => (await Transaction.ApplyAsync(transport, operations, options, cancellationToken).ConfigureAwait(false)).Keys;

    private static ApiRequest Below(string prefix, QueryOptions? options)
    {
        var all = new ApiRequest(HttpMethod.Get, "kv/", options).OrAbsent();
        return prefix is "" ? all : all.For(prefix);
    }
}
