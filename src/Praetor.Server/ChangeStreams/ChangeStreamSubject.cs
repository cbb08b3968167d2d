using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server.Kv;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>
/// The records that a change stream follows. It requires the same permissions as the matching list endpoint.
/// </summary>
internal abstract class ChangeStreamSubject<T>(WaitKey waitKey, RecordRange<T> range)
    where T : class
{
    // The objects and references of a deleted record, without its name.
    protected const long DeletionBytes = 32;

    public WaitKey WaitKey => waitKey;

    public RecordRange<T> Range => range;

    /// <summary>Computes <see cref="ChangeStreamCursor.Scope"/> with FNV-1a. The scope never grants a permission.</summary>
    public ulong ComputeScope(Authorizer permissions)
    {
        const ulong Prime = 0x100000001b3;
        var hash = waitKey.Prefix is null ? ~permissions.RulesHash : permissions.RulesHash;
        foreach (var it in range.Prefix.Span)
        {
            hash = unchecked((hash ^ it) * Prime);
        }

        return Math.Max(hash, 1);
    }

    public virtual RpcError? RequireList(Authorizer permissions) => null;

    public abstract bool CanRead(Authorizer permissions, T record);

    public abstract long Measure(T record);

    public abstract ChangeSet CreateSet(ulong index, List<T> written, List<T> deleted);
}

internal sealed class PrefixSubject(ByteString prefix, AclSettings acl)
    : ChangeStreamSubject<DirEntry>(WaitKey.ForPrefix(prefix.Span), RecordRange.ForPrefix(prefix))
{
    public override RpcError? RequireList(Authorizer permissions) => permissions.RequireKeyList(Range.Prefix.Span, acl);

    public override bool CanRead(Authorizer permissions, DirEntry record) =>
        KvHandlers.CanRead(permissions, record.Key);

    public override long Measure(DirEntry record) => record.HeapBytes();

    public override ChangeSet CreateSet(ulong index, List<DirEntry> written, List<DirEntry> deleted) =>
        new()
        {
            Index = index,
            Entries = written,
            DeletedKeys = deleted.ConvertAll(static it => it.Key),
            Bytes = written.Sum(Measure) + deleted.Sum(static it => DeletionBytes + it.Key.Length),
        };
}

internal sealed class ServiceSubject(string service)
    : ChangeStreamSubject<CheckServiceNode>(WaitKey.ForService(service), RecordRange.ForService(service))
{
    public override bool CanRead(Authorizer permissions, CheckServiceNode record) => permissions.CanRead(record);

    public override long Measure(CheckServiceNode record) => record.HeapBytes();

    public override ChangeSet CreateSet(ulong index, List<CheckServiceNode> written, List<CheckServiceNode> deleted)
    {
        var names = deleted.ConvertAll(static it => new DeletedInstance
        {
            Node = it.Node?.Name ?? "",
            ServiceID = it.Service?.ID ?? "",
        });
        return new()
        {
            Index = index,
            Instances = written,
            DeletedInstances = names,
            Bytes =
                written.Sum(Measure)
                + names.Sum(static it =>
                    DeletionBytes + HeapSize.EstimateText(it.Node) + HeapSize.EstimateText(it.ServiceID)
                ),
        };
    }
}
