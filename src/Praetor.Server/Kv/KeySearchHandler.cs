using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Kv;

/// <summary><c>Praetor.SearchKeys</c>. Nothing in the answer depends on the value of a key that the caller may not read.</summary>
internal sealed class KeySearchHandler(BlockingQuery queries, ServerSettings settings)
{
    // More than a person reads. Later keys are left out.
    private const int EntriesMax = 2000;

    // In the worst case a search compares this many characters for each byte of the values.
    private const int TextLengthMax = 256;

    public void AddTo(MethodTable table) => table.Add(KvMethods.Search, AnsweredBy.UpToDateServer, SearchAsync);

    private async ValueTask<RpcResult<IndexedDirEntries>> SearchAsync(
        KeySearchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if ((caller.Rights.RequireKeyList([], settings.Acl) ?? FaultOf(request)) is { } refusal)
        {
            return refusal;
        }

        var text = Encoding.UTF8.GetBytes(request.Contains);
        return await queries.RunAsync(
            request,
            caller,
            (view, watch, rights) =>
            {
                var (index, entries) = view.KvList(watch, prefix: default);
                var readable = rights.Readable(
                    entries,
                    static (rights, entry) => KvHandlers.CanRead(rights, entry.Key)
                );
                return new IndexedDirEntries
                {
                    Index = index,
                    Entries =
                    [
                        .. readable.Where(Matches).Take(EntriesMax).Select(static it => it with { Value = null }),
                    ],
                    ResultsFilteredByAcls = readable.Count < entries.Count,
                };
            },
            cancellationToken
        );

        bool Matches(DirEntry entry) =>
            (!request.OnlyLocked || entry.Session.Length > 0) && entry.Value.AsSpan().IndexOf(text) >= 0;
    }

    private static RpcError? FaultOf(KeySearchRequest request) =>
        request.Contains.Length > TextLengthMax
            ? RpcError.Invalid($"A search has at most {TextLengthMax} characters")
            : null;
}
