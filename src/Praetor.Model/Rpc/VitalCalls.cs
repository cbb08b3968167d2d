using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;

namespace Praetor.Model.Rpc;

/// <summary>Decides how the fair queue treats an RPC call. <c>Route.Classify</c> does the same for HTTP.</summary>
public static class VitalCalls
{
    // A read is vital only up to these sizes. The prefix of a Patroni cluster or of a semaphore has a key for each member.
    private const int EntriesMax = 256;
    private const int ValueBytesMax = 64 * 1024;

    /// <summary>Classifies a small call of a client that is not anonymous.</summary>
    public static RequestKind Classify(RpcMethod method, object? request, LockedKeys locked) =>
        request switch
        {
            KeyRequest read => locked.ClassifyKvRead(read.Key, method == KvMethods.List, read.MinQueryIndex > 0),
            KvsRequest { Op: KvOp.Lock or KvOp.Unlock } => RequestKind.Exempt,
            QueryOptions { MinQueryIndex: > 0 } => RequestKind.BlockingQuery,
            _ when method.Priority >= CallPriority.Vital => RequestKind.Exempt,
            _ => method.IsRead ? RequestKind.Read : RequestKind.SmallWrite,
        };

    /// <summary>Whether a lock holder may have sent the call, although this agent has not seen its lock.</summary>
    public static bool MayKeepLock(RequestKind kind, object? request) =>
        kind.IsVital || request is KeyRequest { MinQueryIndex: 0 } or KeyRequest { RequireConsistent: true };

    /// <summary>
    /// Whether the call is sent over the connection that is reserved for vital calls. The status methods test the
    /// ordinary connection, and a KV entry without a lock may be large.
    /// </summary>
    public static bool UsesReservedConnection(RpcMethod method, object? request, LockedKeys locked) =>
        request is KeyRequest read
            ? read.MinQueryIndex == 0 && locked.Contains(read.Key, method == KvMethods.List)
            : method.Priority != CallPriority.Probe && Classify(method, request, locked) == RequestKind.Exempt;

    /// <param name="key">The key, or the prefix of a list.</param>
    public static RequestKind ClassifyKvRead(this LockedKeys locked, ByteString key, bool isList, bool isBlocking)
    {
        if (isBlocking)
        {
            return locked.Contains(key, isList) ? RequestKind.LockQuery : RequestKind.BlockingQuery;
        }

        return !isList || locked.Contains(key, isList) ? RequestKind.SmallRead : RequestKind.Read;
    }

    /// <summary>
    /// Remembers the key or prefix of a read if its result is small and has a locked entry. Forgets it when its result
    /// has become large.
    /// </summary>
    public static void Observe(this LockedKeys locked, ByteString key, bool isList, IReadOnlyList<DirEntry>? entries)
    {
        var hasLock = false;
        var bytes = 0L;
        for (var i = 0; i < entries?.Count && entries.Count <= EntriesMax; i++)
        {
            hasLock |= entries[i].Session.Length > 0;
            bytes += entries[i].Value?.Length ?? 0;
        }

        if (entries?.Count > EntriesMax || bytes > ValueBytesMax)
        {
            locked.Remove(key, isList);
        }
        else if (hasLock)
        {
            locked.Add(key, isList);
        }
    }
}
