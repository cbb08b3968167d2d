using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Kv;

/// <summary>
/// Handles <c>Praetor.SearchKeys</c>. The response never depends on a value that the caller may not read.
/// </summary>
internal sealed class KeySearchHandler(BlockingQuery queries, ServerSettings settings, TimeProvider time)
{
    // A person would not read more results than this. Further matches are omitted.
    private const int EntriesMax = 2000;

    // In the worst case a search compares this many characters for each byte of the values.
    private const int TextLengthMax = 256;

    // Crafted values and search texts can take a hundred times longer than usual. The timeout applies only beyond this
    // size, so a small store never fails on a busy host.
    private const long BytesWithoutLimit = 4 * 1024 * 1024;
    private static readonly TimeSpan TimeMax = TimeSpan.FromMilliseconds(500);

    public void AddTo(MethodTable table) => table.Add(KvMethods.Search, ServedBy.UpToDateServer, SearchAsync);

    private async ValueTask<RpcResult<IndexedDirEntries>> SearchAsync(
        KeySearchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if ((caller.Permissions.RequireKeyList([], settings.Acl) ?? Validate(request)) is { } rejection)
        {
            return rejection;
        }

        var text = Encoding.UTF8.GetBytes(request.Contains);
        var isOverdue = false;
        var result = await queries.RunAsync<IndexedDirEntries>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, entries) = view.KvList(watch, prefix: default);
                var readable = permissions.Readable(
                    entries,
                    static (permissions, entry) => KvHandlers.CanRead(permissions, entry.Key)
                );
                return new IndexedDirEntries
                {
                    Index = index,
                    Entries = Find(
                        readable.Where(it => !request.OnlyLocked || it.Session.Length > 0),
                        text,
                        out isOverdue
                    ),
                    ResultsFilteredByAcls = readable.Count < entries.Count,
                };
            },
            cancellationToken
        );
        return isOverdue ? RpcError.Invalid("The search takes too long: there are too many values") : result;
    }

    private List<DirEntry> Find(IEnumerable<DirEntry> entries, byte[] text, out bool isOverdue)
    {
        var (found, began, bytes) = (new List<DirEntry>(), time.GetTimestamp(), 0L);
        isOverdue = false;
        foreach (var entry in entries.TakeWhile(_ => found.Count < EntriesMax))
        {
            bytes += entry.Value?.Length ?? 0;
            isOverdue = bytes > BytesWithoutLimit && time.GetElapsedTime(began) > TimeMax;
            if (isOverdue)
            {
                break;
            }

            if (entry.Value.AsSpan().IndexOf(text) >= 0)
            {
                found.Add(entry with { Value = null });
            }
        }

        return found;
    }

    private static RpcError? Validate(KeySearchRequest request) =>
        request.Contains.Length > TextLengthMax
            ? RpcError.Invalid($"A search has at most {TextLengthMax} characters")
            : null;
}
