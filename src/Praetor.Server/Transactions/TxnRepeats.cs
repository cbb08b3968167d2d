using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Transactions;

/// <summary>
/// Limits how often one transaction reads the same keys, nodes, services and checks, including those that it writes.
/// The response may hold two copies of each record, plus a fixed allowance. Only repeated reads are measured. The
/// result depends only on the request and on what the caller may read.
/// </summary>
/// <param name="operations">The transaction.</param>
/// <param name="view">The state before it.</param>
/// <param name="keys">The keys that the caller may read.</param>
/// <param name="permissions">A catalog record counts only if these permissions allow reading it.</param>
internal sealed class TxnRepeats(IReadOnlyList<TxnOp> operations, StateView view, TxnKeys keys, Authorizer permissions)
{
    // This allowance lets an agent's largest transaction read an 8 KiB value in each operation.
    private const long FreeBytes = 1024 * 1024;

    // Limits how often a key may be listed. The limit depends only on the request, because listing a tree also takes
    // time for keys that ACLs hide.
    private const int ListingsMax = 4;

    // The overhead of a KV entry in a list, excluding its key and value.
    private const int EntryBytes = 128;

    private long _bytesLeft = FreeBytes;

    /// <summary>Returns an error if the transaction repeats too many reads, or null. Call this only once.</summary>
    public TxnError? Excess()
    {
        if (operations.Count < 2)
        {
            return null;
        }

        if ((FindExcessiveListing() ?? FindExcessiveKeyRead()) is { } ofKeys)
        {
            return new TxnError { OpIndex = ofKeys, What = "Transaction reads the same keys too often" };
        }

        if (FindExcessiveRecordRead() is { } ofRecords)
        {
            return new TxnError { OpIndex = ofRecords, What = "Transaction reads the same records too often" };
        }

        return null;
    }

    private int? FindExcessiveListing()
    {
        // A transaction that only reads lists each prefix once. The state machine lists it for each operation.
        var trees = Reads().Where(static it => it.IsTree);
        var covering = new Stack<Read>();
        foreach (var tree in operations.Any(TxnOp.IsWrite) ? trees : trees.DistinctBy(static it => it.Key))
        {
            while (covering.TryPeek(out var outer) && !outer.Covers(tree.Key))
            {
                covering.Pop();
            }

            covering.Push(tree);
            if (covering.Count > ListingsMax)
            {
                return tree.Index;
            }
        }

        return null;
    }

    /// <summary>Returns the KV reads, sorted so that each prefix precedes the keys that it covers.</summary>
    private IEnumerable<Read> Reads() =>
        operations
            .Index()
            .Where(static it => it.Item.KV?.Verb is KvOp.Get or KvOp.GetOrEmpty or KvOp.GetTree)
            .Select(static it => new Read(it.Index, it.Item.KV!.Entry.Key, it.Item.KV.Verb == KvOp.GetTree)) // Not null: it has a verb.
            .OrderBy(static it => it.Key)
            .ThenByDescending(static it => it.IsTree);

    private int? FindExcessiveKeyRead()
    {
        Read? first = null;
        var isFirstMeasured = false;
        foreach (var read in Reads())
        {
            if (first is null || !first.Covers(read.Key))
            {
                (first, isFirstMeasured) = (read, false);
                continue;
            }

            _bytesLeft += isFirstMeasured ? 0 : EstimateBytes(first);
            isFirstMeasured = true;
            _bytesLeft -= EstimateBytes(read);
            if (_bytesLeft < 0)
            {
                return read.Index;
            }
        }

        return null;
    }

    private long EstimateBytes(Read read)
    {
        var stored =
            read.IsTree ? keys.Tree(read.Key)
            : keys.Find(read.Key) is { } entry ? [entry]
            : [];
        var written = operations
            .Select(static it =>
                it.KV is { Verb: KvOp.Set or KvOp.Cas or KvOp.Lock or KvOp.Unlock } write ? write.Entry : null
            )
            .OfType<DirEntry>()
            .Where(it => read.Covers(it.Key));
        return stored.Concat(written).Sum(static it => (long)EntryBytes + it.Key.Length + (it.Value?.Length ?? 0));
    }

    private int? FindExcessiveRecordRead()
    {
        var uses = operations.Select(ClassifyUse).OfType<RecordUse>().ToList();

        // Assume that a read can return any written record, because a node that is written by ID can be read by name.
        var writtenMax = new Lazy<int>(() =>
            MeasureLongest(
                uses.Where(static it => it.Verb is TxnVerb.Set or TxnVerb.Cas)
                    .Select(static it => it.Sent)
                    .Concat(ListServicesForWrittenChecks(uses))
            )
        );
        foreach (var same in uses.GroupBy(static it => it.Name, NameCase.Comparer))
        {
            // A write returns the stored record too.
            var reads = same.Where(static it => it.Verb is TxnVerb.Get or TxnVerb.Set or TxnVerb.Cas).ToList();
            if (reads.Count <= 2)
            {
                continue;
            }

            var stored = reads[0].Stored is { } record ? TxnPermissions.Readable([record], permissions) : null;
            _bytesLeft -= (reads.Count - 2L) * Math.Max(MeasureLongest(stored ?? []), writtenMax.Value);
            if (_bytesLeft < 0)
            {
                return reads[^1].Index;
            }
        }

        return null;
    }

    /// <summary>A written check takes the name and the tags of its service.</summary>
    private IEnumerable<TxnResult> ListServicesForWrittenChecks(List<RecordUse> uses) =>
        uses.Select(static it => it.Verb is TxnVerb.Set or TxnVerb.Cas ? it.Sent.Check : null)
            .Select(check => check is null ? null : view.FindService(check.Node, check.ServiceID, peer: ""))
            .Distinct<NodeService?>(ReferenceEqualityComparer.Instance)
            .Where(service => service is not null && permissions.CanRead(service))
            .Select(static service => new TxnResult { Service = service });

    private static int MeasureLongest(IEnumerable<TxnResult> records) =>
        records.Select(static it => WireRecords.Encode(it).Length).DefaultIfEmpty().Max();

    // Returns the catalog record that an operation uses. An operation may set several members, so they are checked in
    // the same order as in the state store.
    private RecordUse? ClassifyUse(TxnOp operation, int index) =>
        operation switch
        {
            { KV: not null } => null,
            { Node: { Node: var node } it } => new(
                index,
                it.Verb,
                node.ID.Length > 0 ? $"id\0{node.PeerName}\0{node.ID}" : $"node\0{node.PeerName}\0{node.Name}",
                new TxnResult { Node = node },
                view.FindNode(node) is { } found ? new TxnResult { Node = found } : null
            ),
            { Service: { Service: var service } it } => new(
                index,
                it.Verb,
                $"service\0{service.PeerName}\0{it.Node}\0{service.ID}",
                new TxnResult { Service = service },
                view.FindService(it.Node, service.ID, service.PeerName) is { } found
                    ? new TxnResult { Service = found }
                    : null
            ),
            { Check: { Check: var check } it } => new(
                index,
                it.Verb,
                $"check\0{check.PeerName}\0{check.Node}\0{check.CheckID}",
                new TxnResult { Check = check },
                view.FindCheck(check.Node, check.CheckID, check.PeerName) is { } found
                    ? new TxnResult { Check = found }
                    : null
            ),
            _ => null,
        };

    private sealed record Read(int Index, ByteString Key, bool IsTree)
    {
        public bool Covers(ByteString key) => IsTree ? key.StartsWith(Key.Span) : key == Key;
    }

    /// <summary>An operation on a record of the catalog.</summary>
    /// <param name="Index">The operation's position.</param>
    /// <param name="Verb">What it does.</param>
    /// <param name="Name">Identifies the record as the operation names it. Compared case-insensitively.</param>
    /// <param name="Sent">The record in the request.</param>
    /// <param name="Stored">The record in the state; null if there is none.</param>
    private sealed record RecordUse(int Index, string Verb, string Name, TxnResult Sent, TxnResult? Stored);
}
