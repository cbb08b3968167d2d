using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.State;

namespace Praetor.Server.Transactions;

/// <summary>
/// The keys that one transaction reads. Each prefix is listed once, without the keys that the caller may not read.
/// </summary>
internal sealed class TxnKeys(StateView view, Authorizer permissions)
{
    private readonly SortedList<ByteString, IReadOnlyList<DirEntry>> _trees = [];

    /// <summary>Whether a list lacks a key because the caller may not read it.</summary>
    public bool HasHidden { get; private set; }

    /// <summary>The keys with a prefix that the caller may read.</summary>
    public IReadOnlyList<DirEntry> Tree(ByteString prefix)
    {
        if (!_trees.TryGetValue(prefix, out var readable))
        {
            var all = view.KvList(null, prefix).Value;
            _trees[prefix] = readable = permissions.Readable(all, CanRead);
            HasHidden |= readable.Count < all.Count;
        }

        return readable;
    }

    /// <summary>The entry of a key; null if there is none that the caller may read.</summary>
    public DirEntry? Find(ByteString key) =>
        view.KvGet(null, key).Value is { } entry && CanRead(permissions, entry) ? entry : null;

    private static bool CanRead(Authorizer permissions, DirEntry entry) =>
        permissions.Allows(AclResource.Key, AclAccess.Read, entry.Key.Span);
}
