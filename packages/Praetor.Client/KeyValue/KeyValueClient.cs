using System.Text;

namespace Praetor.Client;

public partial class KeyValueClient
{
    /// <summary>
    /// Reads a key. The value of the result is null if the key does not exist. <c>GET /v1/kv/{key}</c>.
    /// </summary>
    public virtual Task<QueryResult<KeyValueEntry?>> GetAsync(
        string key,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport
            .ListAsync<KeyValueEntry>(
                new ApiRequest(HttpMethod.Get, "kv/", OptionRules.KeyValueGet.Check(options)).For(key).OrAbsent(),
                cancellationToken
            )
            .SelectAsync(static it => it is [var entry, ..] ? entry : null);

    /// <summary>
    /// Reads all entries whose keys begin with the prefix and that the token may read. <c>GET /v1/kv/{key}?recurse</c>.
    /// </summary>
    public virtual Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ListAsync(
        string prefix,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.ListAsync<KeyValueEntry>(
            Below(prefix, OptionRules.KeyValueList.Check(options)).With("recurse", ""),
            cancellationToken
        );

    /// <summary>Lists the keys that begin with the prefix. <c>GET /v1/kv/{key}?keys</c>.</summary>
    public virtual Task<QueryResult<IReadOnlyList<string>>> ListKeysAsync(
        string prefix,
        ListKeysOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.ListAsync<string>(
            Below(prefix, OptionRules.KeyValueListKeys.Check(options)).With("keys", ""),
            cancellationToken
        );

    /// <summary>Yields the entries under a prefix, and then each change. <c>GET /v1/praetor/watch</c>.</summary>
    /// <remarks>
    /// The stream resumes after an outage, at the next agent if there is one. If the cluster has no change stream, as
    /// with Consul, it throws a <see cref="PraetorException"/> with <see cref="PraetorErrorCode.UnknownMethod"/>.
    /// </remarks>
    public virtual IAsyncEnumerable<ChangeSet<KeyValueEntry>> StreamChangesAsync(
        string prefix,
        StreamChangesOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        ChangeStream<KeyValueEntry>.FollowAsync(
            Transport,
            new ApiRequest(HttpMethod.Get, "praetor/watch", OptionRules.KeyValueStreamChanges.Check(options)).With(
                "prefix",
                ApiRequest.Require(prefix)
            ),
            static it => it.ToKeyChanges(),
            cancellationToken
        );

    /// <summary>Calls <see cref="PutAsync"/> with a text in UTF-8.</summary>
    public virtual Task<WriteResult> PutStringAsync(
        string key,
        string value,
        PutKeyOptions? options = null,
        CancellationToken cancellationToken = default
    ) => PutAsync(key, Encoding.UTF8.GetBytes(ApiRequest.Require(value)), options, cancellationToken);

    /// <summary>
    /// Writes the entry if the key still has the entry's <see cref="KeyValueEntry.ModifyIndex"/>, and otherwise returns
    /// false. With the index 0, the key must not exist. The entry's flags and expiry are kept unless the options
    /// replace them. <c>PUT /v1/kv/{key}?cas</c>.
    /// </summary>
    public virtual Task<ConditionalWriteResult> TryPutAsync(
        KeyValueEntry entry,
        PutKeyOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(entry);
        var request = new ApiRequest(HttpMethod.Put, "kv/", OptionRules.KeyValueTryPut.Check(options))
            .For(entry.Key)
            .WithNumber("cas", entry.ModifyIndex)
            .WithNumber("flags", options?.Flags is null ? entry.Flags : null)
            .WithTime("expires-at", options is null or { Ttl: null, ExpiresAt: null } ? entry.ExpiresAt : null)
            .WithBytes(entry.Value);
        return Transport.TryWriteAsync(request, cancellationToken);
    }

    /// <summary>
    /// Deletes all keys that begin with the prefix, which must not be empty. <c>DELETE /v1/kv/{key}?recurse</c>.
    /// </summary>
    public virtual Task<WriteResult> DeleteTreeAsync(
        string prefix,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.WriteAsync(
            new ApiRequest(HttpMethod.Delete, "kv/", OptionRules.KeyValueDeleteTree.Check(options))
                .For(prefix)
                .With("recurse", ""),
            cancellationToken
        );

    private static ApiRequest Below(string prefix, RequestOptions? options)
    {
        var all = new ApiRequest(HttpMethod.Get, "kv/", options).OrAbsent();
        return prefix is "" ? all : all.For(prefix);
    }
}
