using System.Runtime.InteropServices;
using Praetor.Foundation.Bytes;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Lists each journaled record that this transaction changed, once, in the order of first writes. The journal is
    /// not an observer, because that would force the store to publish each log entry separately.
    /// </summary>
    public IEnumerable<RecordChange> ListChanges()
    {
        var seen = MayRepeatKeys() ? new HashSet<(int, ByteString)>() : null;
        for (var at = _firstWrite; at < _store.Touched.Count; at++)
        {
            var (tree, key, replaced) = _store.Touched[at];
            if (!IsInJournal((StoreTree)tree) || seen?.Add((tree, ByteString.Adopt(key))) == false)
            {
                continue;
            }

            var (before, after) = (replaced?.Value, _store.Tree(tree).Find(key)?.Value);
            yield return (after ?? before) is ServiceRecord instance
                ? new((before as ServiceRecord)?.Service, (after as ServiceRecord)?.Service, instance.Node)
                : new(before, after, "");
        }
    }

    /// <summary>
    /// False if the keys ascend, as for a single write or the deletion of a prefix. A set of all deleted keys would
    /// need much memory just when the state is full.
    /// </summary>
    private bool MayRepeatKeys()
    {
        byte[]? previous = null;
        foreach (var (tree, key, _) in CollectionsMarshal.AsSpan(_store.Touched)[_firstWrite..])
        {
            if (!IsInJournal((StoreTree)tree))
            {
                continue;
            }

            if (previous is not null && key.AsSpan().SequenceCompareTo(previous) <= 0)
            {
                return true;
            }

            previous = key;
        }

        return false;
    }

    private static bool IsInJournal(StoreTree tree) =>
        tree
            is StoreTree.Kv
                or StoreTree.Nodes
                or StoreTree.Services
                or StoreTree.Checks
                or StoreTree.ConfigEntries
                or StoreTree.AclTokens
                or StoreTree.AclPolicies
                or StoreTree.AclRoles
                or StoreTree.AclBindingRules
                or StoreTree.AclAuthMethods
                or StoreTree.CARoots
                or StoreTree.Metadata;
}

/// <summary>Two versions of a record of the model.</summary>
/// <param name="Before">Null if the record is new.</param>
/// <param name="After">Null if it was deleted.</param>
/// <param name="Node">The node of a service, which its record does not name.</param>
public readonly record struct RecordChange(object? Before, object? After, string Node);
