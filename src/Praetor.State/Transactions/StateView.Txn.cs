using Praetor.Foundation.Bytes;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.State.Tables;
using Praetor.State.Transactions;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>Runs a read-only transaction. A write operation is rejected as an unknown verb.</summary>
    /// <param name="operations">The operations.</param>
    /// <param name="tree">
    /// Lists the entries for <c>get-tree</c>. If null, all entries with the prefix are returned.
    /// </param>
    public TxnResponse Txn(IReadOnlyList<TxnOp> operations, Func<ByteString, IReadOnlyList<DirEntry>>? tree = null) =>
        new TxnRun(this, writes: null) { Tree = tree }.Run(operations);

    /// <summary>The node that a request means: by its ID if it gives one, otherwise by its name.</summary>
    public Node? FindNode(Node node) =>
        node.ID.Length > 0
            ? Schema.NodesById.Find(_view, Keys.Create(node.PeerName, node.ID))
            : FindNodeByName(node.Name, node.PeerName);

    public NodeService? FindService(string node, string id, string peer) =>
        Schema.Services.Find(_view, Keys.Create(peer, node, id))?.Service;

    public HealthCheck? FindCheck(string node, string id, string peer) =>
        Schema.Checks.Find(_view, Keys.Create(peer, node, id));
}
