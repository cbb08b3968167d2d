using System.Runtime.InteropServices;
using Praetor.Foundation.Bytes;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Adds each record that this transaction has changed in the tables that the journal follows, once, in the order of
    /// their first writes. An observer would not do: it makes the store publish every entry by itself.
    /// </summary>
    public void ListChanges(List<RecordChange> changes)
    {
        // Most entries write one record, and need no set.
        (int, ByteString)? first = null;
        HashSet<(int, ByteString)>? others = null;
        foreach (var (tree, key, replaced) in CollectionsMarshal.AsSpan(_store.Touched)[_firstWrite..])
        {
            var place = (tree, ByteString.Adopt(key));
            if (!IsInJournal((StoreTree)tree) || place == first || (first is not null && !(others ??= []).Add(place)))
            {
                continue;
            }

            first ??= place;
            var (before, after) = (replaced?.Value, _store.Tree(tree).Find(key)?.Value);
            changes.Add(
                (after ?? before) is ServiceRecord instance
                    ? new((before as ServiceRecord)?.Service, (after as ServiceRecord)?.Service, instance.Node)
                    : new(before, after, "")
            );
        }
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
                or StoreTree.Metadata;
}

/// <summary>Two versions of a record of the model.</summary>
/// <param name="Before">Null if the record is new.</param>
/// <param name="After">Null if it was deleted.</param>
/// <param name="Node">The node of a service, which its record does not name.</param>
public readonly record struct RecordChange(object? Before, object? After, string Node);
