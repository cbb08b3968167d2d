using System.Net;
using System.Text.Unicode;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Kv;

/// <summary>
/// Reads and writes the keys that a URL path cannot name, with a transaction of one operation. An agent cleans a path
/// such as <c>a//b</c>, and rejects a path with an unprintable character, but a transaction stores such keys.
/// </summary>
internal sealed class ExactKeys(ApiTransport transport)
{
    /// <summary>Whether only a transaction can name the key. JSON cannot carry a key that is not UTF-8.</summary>
    public static bool NeedsTransaction(ByteString key) =>
        Utf8.IsValid(key.Span) && (IsUnclean(key.ToString()) || !IsPrintable(key));

    /// <summary>Reads the KV entries that <c>get</c> or <c>get-tree</c> finds.</summary>
    /// <returns>
    /// Null if the caller should read the cleaned path instead, because scripts rely on <c>app//port</c> finding
    /// <c>app/port</c>. The token may be allowed to read only that key.
    /// </returns>
    public async Task<IReadOnlyList<DirEntry>?> ReadAsync(
        string verb,
        ByteString key,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = Build(new ApiKvTxnOp { Verb = verb, Key = key });
        options.AddTo(request);
        var response = await transport.SendAsync(request, cancellationToken);
        if (response.Status is (HttpStatusCode.Conflict or HttpStatusCode.Forbidden) && IsPrintable(key))
        {
            return null;
        }

        IReadOnlyList<DirEntry> entries =
        [
            .. Decode(response, "doesn't exist")?.Select(static it => it.KV).OfType<DirEntry>() ?? [],
        ];
        return entries.Count == 0 && IsPrintable(key) ? null : entries;
    }

    /// <summary>Applies one operation. Returns false if its check-and-set or its lock has failed.</summary>
    public async Task<bool> WriteAsync(ApiKvTxnOp operation, CancellationToken cancellationToken) =>
        Decode(
            await transport.SendAsync(Build(operation), cancellationToken),
            "index is stale",
            "lock is already held",
            "held by another session"
        )
            is not null;

    private static bool IsUnclean(string key) =>
        key.StartsWith('/')
        || key.Contains("//", StringComparison.Ordinal)
        || key.Split('/').Any(static segment => segment is "." or "..");

    private static bool IsPrintable(ByteString key) => key.ToString().EnumerateRunes().All(GoUnicode.IsPrintable);

    private static ApiRequest Build(ApiKvTxnOp operation) =>
        ApiRequest.Put("/v1/txn", GoJson.EncodeList([new ApiTxnOp { KV = operation }], GoJson.Compact));

    /// <summary>Returns the results, or null if the operation has failed with one of the expected errors.</summary>
    /// <param name="expected">The ends of those errors' texts.</param>
    private static IReadOnlyList<TxnResult>? Decode(ApiResponse response, params string[] expected)
    {
        if (response.Status != HttpStatusCode.Conflict)
        {
            return response.Record<TxnReadResponse>().Value.Results ?? [];
        }

        var errors = (response with { Status = HttpStatusCode.OK }).Record<TxnReadResponse>().Value.Errors;
        var text = errors is [var first, ..] ? first.What : response.Text;
        return expected.Any(end => text.EndsWith(end, StringComparison.Ordinal))
            ? null
            : throw ApiException.Unexpected(response.Status, text);
    }
}
