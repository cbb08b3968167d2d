namespace Praetor.Client;

/// <summary>
/// The key/value store. A key has no leading slash, and a value has up to 512 KiB unless the agent allows more.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface IKeyValueClient
{
    /// <summary>Reads a key; the value of the result is null if it does not exist. <c>GET /v1/kv/:key</c>.</summary>
    Task<QueryResult<KeyValueEntry?>> GetAsync(
        string key,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Reads all keys that begin with the prefix and that the token may read, sorted.
    /// <c>GET /v1/kv/:prefix?recurse</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ListAsync(
        string prefix,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Lists the names of keys, each cut after the first separator behind the prefix. <c>GET /v1/kv/:prefix?keys</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyList<string>>> ListKeysAsync(
        string prefix,
        string? separator = null,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Creates or replaces a key. <c>PUT /v1/kv/:key</c>.</summary>
    Task PutAsync(
        string key,
        ReadOnlyMemory<byte> value,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Creates or replaces a key with text in UTF-8. <c>PUT /v1/kv/:key</c>.</summary>
    Task PutStringAsync(
        string key,
        string value,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Writes a key if it still has this index (0: if it does not exist), and otherwise returns false.
    /// <c>PUT /v1/kv/:key?cas</c>.
    /// </summary>
    Task<bool> TryPutAsync(
        string key,
        ReadOnlyMemory<byte> value,
        ulong modifyIndex,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Deletes a key, if it exists. <c>DELETE /v1/kv/:key</c>.</summary>
    Task DeleteAsync(string key, RequestOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Deletes all keys that begin with the prefix, which must not be empty. <c>DELETE /v1/kv/:prefix?recurse</c>.
    /// </summary>
    Task DeleteTreeAsync(string prefix, RequestOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Applies all operations or none, and returns the entries that they read or wrote; the latter without values.
    /// <c>PUT /v1/txn</c>.
    /// </summary>
    /// <exception cref="PraetorConflictException">An operation failed, so nothing was changed.</exception>
    Task<IReadOnlyList<KeyValueEntry>> TransactAsync(
        IEnumerable<KeyValueOperation> operations,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
