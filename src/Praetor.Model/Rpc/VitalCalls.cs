using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;

namespace Praetor.Model.Rpc;

/// <summary>Decides how the fair queue treats an RPC call. <c>Route.Classify</c> does the same for HTTP.</summary>
public static class VitalCalls
{
    /// <summary>Classifies a small call of a client that is not anonymous.</summary>
    public static RequestKind Classify(RpcMethod method, object? request) =>
        request switch
        {
            KeyRequest read => ClassifyKvRead(read.Key, method == KvMethods.List, read.MinQueryIndex > 0),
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
    public static bool UsesReservedConnection(RpcMethod method, object? request) =>
        request is KeyRequest read
            ? read.MinQueryIndex == 0 && LockedKeys.Contains(read.Key, method == KvMethods.List)
            : method.Priority != CallPriority.Probe && Classify(method, request) == RequestKind.Exempt;

    /// <param name="key">The key, or the prefix of a list.</param>
    public static RequestKind ClassifyKvRead(ByteString key, bool isList, bool isBlocking)
    {
        if (isBlocking)
        {
            return LockedKeys.Contains(key, isList) ? RequestKind.LockQuery : RequestKind.BlockingQuery;
        }

        return !isList || LockedKeys.Contains(key, isList) ? RequestKind.SmallRead : RequestKind.Read;
    }
}
