using System.Globalization;
using System.Net;
using Praetor.Foundation.Bytes;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Kv;

/// <summary>Calls the endpoints of the KV store under <c>/v1/kv</c>.</summary>
public sealed class KvApi
{
    private readonly ApiTransport _transport;
    private readonly string _ttl;
    private readonly bool _isExact;

    internal KvApi(ApiTransport transport, string ttl = "", bool isExact = false)
    {
        _transport = transport;
        _ttl = ttl;
        _isExact = isExact;
    }

    /// <summary>
    /// An API that uses a transaction for a key that a URL path cannot name, such as <c>a//b</c>. Its reads of such a
    /// key never block. They read the cleaned path if no such key exists.
    /// </summary>
    public KvApi Exact => new(_transport, _ttl, isExact: true);

    /// <summary>Whether a URL path cannot name the key, so that most clients cannot read it.</summary>
    public static bool NeedsTransaction(ByteString key) => ExactKeys.NeedsTransaction(key);

    /// <summary>Returns an API whose writes of single keys have the TTL, such as <c>30s</c>.</summary>
    public KvApi WithTtl(string ttl) => new(_transport, ttl, _isExact);

    /// <summary>Call this before a write with an expiry, because a Consul agent would store the key for ever.</summary>
    /// <exception cref="ApiException">The agent does not support TTLs.</exception>
    public async Task RequireTtlSupportAsync(CancellationToken cancellationToken)
    {
        // This route is as old as TTLs, and OPTIONS needs no permission. An agent that has it checks the servers itself.
        var request = new ApiRequest(HttpMethod.Options, "/v1/praetor/cluster-version");
        var response = await _transport.SendAsync(request, cancellationToken);
        if (response.Status == HttpStatusCode.NotFound)
        {
            throw new ApiException(
                "The agent does not support keys that expire, so nothing was written. Use -http-addr to select a current Praetor agent"
            );
        }

        response.RequireOk();
    }

    /// <summary>Reads one KV entry. The value is null if the key does not exist.</summary>
    public async Task<ReadResult<DirEntry?>> GetAsync(
        ByteString key,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        if (await ReadExactlyAsync(KvOp.Get, key, options, cancellationToken) is { } exact)
        {
            return new ReadResult<DirEntry?>(exact is [var found, ..] ? found : null, 0);
        }

        var response = await _transport.SendAsync(ApiRequest.Get(Path(key), options), cancellationToken);
        return response.Status == HttpStatusCode.NotFound
            ? new ReadResult<DirEntry?>(null, response.Index)
            : response.Read(body => GoJson.DecodeList<DirEntry>(body, "api.KVPairs") is [var entry, ..] ? entry : null);
    }

    /// <summary>Lists the KV entries with a prefix. The list may be empty.</summary>
    public async Task<ReadResult<IReadOnlyList<DirEntry>>> ListAsync(
        ByteString prefix,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        if (await ReadExactlyAsync(KvOp.GetTree, prefix, options, cancellationToken) is { } exact)
        {
            return new ReadResult<IReadOnlyList<DirEntry>>(exact, 0);
        }

        var request = ApiRequest.Get(Path(prefix), options).With("recurse", "");
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Status == HttpStatusCode.NotFound
            ? new ReadResult<IReadOnlyList<DirEntry>>([], response.Index) { IsFiltered = response.IsFiltered }
            : response.List<DirEntry>();
    }

    /// <summary>Lists the keys with a prefix, each truncated after the next separator. The list may be empty.</summary>
    /// <param name="separator">Empty for whole keys.</param>
    public async Task<ReadResult<IReadOnlyList<string>>> KeysAsync(
        ByteString prefix,
        string separator,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        if (await ReadExactlyAsync(KvOp.GetTree, prefix, options, cancellationToken) is { } exact)
        {
            var keys = exact.Select(it => Truncate(it.Key.ToString(), prefix.ToString().Length, separator));
            return new ReadResult<IReadOnlyList<string>>([.. keys.Distinct()], 0);
        }

        var request = ApiRequest.Get(Path(prefix), options).With("keys", "").WithAny("separator", separator);
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Status == HttpStatusCode.NotFound
            ? new ReadResult<IReadOnlyList<string>>([], response.Index)
            : response.Read(body => JsonLists.Texts(body));
    }

    /// <summary>Writes a KV entry's value, flags and expiry unconditionally.</summary>
    public async Task PutAsync(DirEntry entry, CancellationToken cancellationToken) =>
        await WriteAsync(entry, KvOp.Set, "", "", cancellationToken);

    /// <summary>Writes the values and flags of entries in one transaction.</summary>
    /// <returns>
    /// False if the agent rejects the transaction for any reason, such as its size or a missing permission.
    /// </returns>
    public async Task<bool> TryPutAllAsync(IEnumerable<DirEntry> entries, CancellationToken cancellationToken)
    {
        var operations = entries.Select(static it => new ApiTxnOp
        {
            KV = new ApiKvTxnOp
            {
                Verb = KvOp.Set,
                Key = it.Key,
                Flags = it.Flags,
                ExpiresAt = it.ExpiresAt,
                Value = it.Value is [] ? null : it.Value,
            },
        });
        var request = ApiRequest.Put("/v1/txn", GoJson.EncodeList([.. operations], GoJson.Compact));
        return (await _transport.SendAsync(request, cancellationToken)).Status == HttpStatusCode.OK;
    }

    /// <summary>Applies operations in one transaction. Returns null, or the first error if it was rolled back.</summary>
    public async Task<string?> TryTransactAsync(IEnumerable<ApiKvTxnOp> operations, CancellationToken cancellationToken)
    {
        var body = GoJson.EncodeList([.. operations.Select(static it => new ApiTxnOp { KV = it })], GoJson.Compact);
        var response = await _transport.SendAsync(ApiRequest.Put("/v1/txn", body), cancellationToken);
        if (response.Status != HttpStatusCode.Conflict)
        {
            response.RequireOk();
            return null;
        }

        var errors = (response with { Status = HttpStatusCode.OK }).Record<TxnReadResponse>().Value.Errors;
        return errors is [var first, ..] ? first.What : response.Text;
    }

    /// <summary>
    /// Writes a KV entry if its <see cref="DirEntry.ModifyIndex"/> matches the stored one. Index 0 means that the key
    /// must not exist.
    /// </summary>
    /// <returns>Whether the KV entry was written.</returns>
    public Task<bool> CompareAndSetAsync(DirEntry entry, CancellationToken cancellationToken) =>
        WriteAsync(entry, KvOp.Cas, "cas", entry.ModifyIndex.ToString(CultureInfo.InvariantCulture), cancellationToken);

    /// <summary>Locks an entry for its <see cref="DirEntry.Session"/> and writes it.</summary>
    /// <returns>Whether the session holds the lock now.</returns>
    public Task<bool> AcquireAsync(DirEntry entry, CancellationToken cancellationToken) =>
        WriteAsync(entry with { ExpiresAt = null }, KvOp.Lock, "acquire", entry.Session, cancellationToken);

    /// <summary>Unlocks an entry that its <see cref="DirEntry.Session"/> holds and writes it.</summary>
    /// <returns>Whether the session held the lock.</returns>
    public Task<bool> ReleaseAsync(DirEntry entry, CancellationToken cancellationToken) =>
        WriteAsync(entry, KvOp.Unlock, "release", entry.Session, cancellationToken);

    /// <summary>Deletes a key if it exists.</summary>
    public async Task DeleteAsync(ByteString key, CancellationToken cancellationToken) =>
        await RemoveAsync(key, KvOp.Delete, modifyIndex: 0, cancellationToken);

    /// <summary>Removes a key if it was last changed at that index.</summary>
    /// <returns>False if the check-and-set failed.</returns>
    public Task<bool> CompareAndDeleteAsync(ByteString key, ulong modifyIndex, CancellationToken cancellationToken) =>
        RemoveAsync(key, KvOp.DeleteCas, modifyIndex, cancellationToken);

    /// <summary>Deletes all keys with a prefix.</summary>
    public async Task DeleteTreeAsync(ByteString prefix, CancellationToken cancellationToken) =>
        await RemoveAsync(prefix, KvOp.DeleteTree, modifyIndex: 0, cancellationToken);

    private async Task<IReadOnlyList<DirEntry>?> ReadExactlyAsync(
        string verb,
        ByteString key,
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        _isExact && NeedsTransaction(key)
            ? await new ExactKeys(_transport).ReadAsync(verb, key, options, cancellationToken)
            : null;

    private static string Truncate(string key, int prefixLength, string separator) =>
        separator.Length > 0 && key.IndexOf(separator, prefixLength, StringComparison.Ordinal) is >= 0 and var at
            ? key[..(at + separator.Length)]
            : key;

    /// <param name="verb">The operation in a transaction.</param>
    /// <param name="how">The query parameter that selects the same operation, or empty for none.</param>
    private async Task<bool> WriteAsync(
        DirEntry entry,
        string verb,
        string how,
        string value,
        CancellationToken cancellationToken
    )
    {
        if (_isExact && NeedsTransaction(entry.Key))
        {
            var operation = new ApiKvTxnOp
            {
                Verb = verb,
                Key = entry.Key,
                Value = entry.Value is [] ? null : entry.Value,
                Flags = entry.Flags,
                Index = verb == KvOp.Cas ? entry.ModifyIndex : 0,
                Session = verb is KvOp.Lock or KvOp.Unlock ? entry.Session : "",
                Ttl = _ttl,
                ExpiresAt = entry.ExpiresAt,
            };
            return await new ExactKeys(_transport).WriteAsync(operation, cancellationToken);
        }

        if (entry.Key.StartsWith("/"u8))
        {
            throw new ApiException($"Invalid key. Key must not begin with a '/': {entry.Key}");
        }

        var request = ApiRequest
            .Put(Path(entry.Key), entry.Value ?? [])
            .WithIf(how.Length > 0, how, value)
            .WithAny("ttl", _ttl)
            .WithAny("expires-at", entry.ExpiresAt?.ToString() ?? "")
            .WithIf(entry.Flags > 0, "flags", entry.Flags.ToString(CultureInfo.InvariantCulture));
        return (await _transport.SendAsync(request, cancellationToken)).SaysTrue();
    }

    private async Task<bool> RemoveAsync(
        ByteString key,
        string verb,
        ulong modifyIndex,
        CancellationToken cancellationToken
    )
    {
        if (_isExact && NeedsTransaction(key))
        {
            var operation = new ApiKvTxnOp
            {
                Verb = verb,
                Key = key,
                Index = modifyIndex,
            };
            return await new ExactKeys(_transport).WriteAsync(operation, cancellationToken);
        }

        var request = new ApiRequest(HttpMethod.Delete, Path(key))
            .WithIf(verb == KvOp.DeleteCas, "cas", modifyIndex.ToString(CultureInfo.InvariantCulture))
            .WithIf(verb == KvOp.DeleteTree, "recurse");
        return (await _transport.SendAsync(request, cancellationToken)).SaysTrue();
    }

    /// <summary>Removes a leading slash as Consul's client does, because the path already ends with one.</summary>
    private static string Path(ByteString key) =>
        "/v1/kv/" + GoUrl.Path(key.StartsWith("/"u8) ? key.Slice(1).Span : key.Span);
}
