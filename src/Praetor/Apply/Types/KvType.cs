using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Unicode;
using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.RestClient;
using Praetor.RestClient.Kv;
using Praetor.RestClient.Locks;
using Praetor.RestClient.Requests;

namespace Praetor.Apply.Types;

/// <summary>KV entries, which are written with check-and-set in transactions.</summary>
internal sealed class KvType() : ObjectType("kv")
{
    public const string ListFileName = "kv.json";

    // Every Consul version accepts a transaction of 64 operations and 512 KiB, including the JSON overhead.
    private const int BatchLength = 64;
    private const int BatchBytesMax = 400_000;

    /// <summary>Parses the format of <c>kv export</c>.</summary>
    public static List<ManagedObject> ParseList(string text) =>
        [
            .. ExportedEntry
                .Read(JsonDocuments.ToSingleValue(text))
                .Select(static it =>
                    it.ExpiresAt is null && it.Key.Length > 0
                        ? new ManagedObject(Kv, it.Key.ToString()) { Flags = it.Flags, Value = DecodeValue(it) }
                        : throw new JsonFormatException(
                            $"the key \"{it.Key}\" is empty or has an expiry time. Remove its entry"
                        )
                ),
        ];

    public override string ToKey(string name) => $"{Directory}/{name}";

    public override ManagedObject Parse(string name, string text, bool isHcl) =>
        new(this, name) { Value = Encoding.UTF8.GetBytes(text) };

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        var prefixes = state.Covers.ListPrefixes(this).ToList();
        var responses = await api.ReadEachAsync(
            prefixes,
            it => api.SendAsync(ClusterApi.Read(GetPath(it)).With("recurse", ""))
        );
        foreach (var (prefix, response) in prefixes.Zip(responses))
        {
            if (response.IsFiltered)
            {
                state.ReportFiltered(this, prefix);
            }

            if (response.Status == HttpStatusCode.NotFound)
            {
                _ = response.IndexText ?? throw ApiException.NotFromAgent();
                continue;
            }

            foreach (var entry in response.List<DirEntry>().Value)
            {
                state.Add(Create(entry));
            }
        }
    }

    public override bool IsSame(ManagedObject wanted, ManagedObject stored) =>
        wanted.Flags == stored.Flags && wanted.Value.AsSpan().SequenceEqual(stored.Value);

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        IsLock(wanted.Flags) ? $"{wanted.Path} has the flags of a lock or semaphore. Remove its entry" : null;

    public override string Describe(ManagedObject item) =>
        Utf8.IsValid(item.Value) ? Encoding.UTF8.GetString(item.Value) : "";

    public override Stage Arrange(IReadOnlyList<Change> changes)
    {
        var batches = new List<List<Change>>();
        var bytes = 0L;
        foreach (var change in changes)
        {
            if (batches is [] or [.., { Count: BatchLength }] || bytes + Measure(change) > BatchBytesMax)
            {
                batches.Add([]);
                bytes = 0;
            }

            batches[^1].Add(change);
            bytes += Measure(change);
        }

        return new Stage([.. batches.Select(static it => new[] { new Step(it) })]);
    }

    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        // Base64 would take a large value over the limit of a transaction.
        if (
            step.Changes is [var single]
            && Measure(single) > BatchBytesMax
            && !KvApi.NeedsTransaction(single.Subject.Name)
        )
        {
            var request = ApiRequest
                .Put(GetPath(single.Subject.Name), single.Subject.Value)
                .With("cas", (single.Stored?.Index ?? 0).ToString(CultureInfo.InvariantCulture))
                .With("flags", single.Subject.Flags.ToString(CultureInfo.InvariantCulture));
            return (await api.SendAsync(request)).SaysTrue()
                ? null
                : throw new ApiException("someone else has changed it since this run read it");
        }

        var body = GoJson.EncodeList([.. step.Changes.Select(ToOperation)], GoJson.Compact);
        var response = await api.SendAsync(ApiRequest.Put("/v1/txn", body));
        if (
            response.Status == HttpStatusCode.Conflict
            && (response with { Status = HttpStatusCode.OK }).Record<TxnReadResponse>().Value.Errors is [var first, ..]
        )
        {
            throw new ApiException(first.What);
        }

        return response.RequireOk().Warning;
    }

    private static bool IsLock(ulong flags) => flags is ExclusiveLock.Mark or SemaphoreLock.Mark;

    private static byte[] DecodeValue(ExportedEntry entry)
    {
        try
        {
            return GoBase64.Decode(Encoding.UTF8.GetBytes(entry.Value));
        }
        catch (JsonFormatException corrupt)
        {
            throw new JsonFormatException($"the value of the key \"{entry.Key}\" must be in base64: {corrupt.Message}");
        }
    }

    private static string GetPath(string key) => $"/v1/kv/{GoUrl.Path(Encoding.UTF8.GetBytes(key))}";

    // JSON needs up to six bytes for a character of the key.
    private static long Measure(Change change) =>
        (6L * change.Subject.Name.Length) + (change.IsDeletion ? 0 : 4L * change.Subject.Value.Length / 3);

    private static ApiTxnOp ToOperation(Change change) =>
        new()
        {
            KV = new ApiKvTxnOp
            {
                Verb = change.IsDeletion ? KvOp.DeleteCas : KvOp.Cas,
                Key = change.Subject.Name,
                Value = change.IsDeletion || change.Subject.Value is [] ? null : change.Subject.Value,
                Flags = change.Subject.Flags,
                Index = change.Stored?.Index ?? 0,
            },
        };

    private ManagedObject Create(DirEntry entry) =>
        new(this, entry.Key.ToString())
        {
            Value = entry.Value ?? [],
            Flags = entry.Flags,
            Index = entry.ModifyIndex,
            Exemption = entry switch
            {
                { Session.Length: > 0 } => "is a held lock",
                // A semaphore lists its holders in an entry without a session.
                _ when IsLock(entry.Flags) => "belongs to a lock or semaphore",
                { ExpiresAt: not null } => "has an expiry time",
                // JSON has replaced the invalid bytes, so a write would reach another key.
                _ when entry.Key.Span.IndexOf("\ufffd"u8) >= 0 => "is not valid UTF-8",
                _ => null,
            },
        };
}
