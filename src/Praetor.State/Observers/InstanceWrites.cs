using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Observers;

/// <summary>Finds what a transaction did to instances.</summary>
internal static class InstanceWrites
{
    private static readonly Comparer<byte[]> BytesOrder = Comparer<byte[]>.Create(
        static (left, right) => left.AsSpan().SequenceCompareTo(right)
    );

    /// <summary>The instances that differ between the two versions, by key.</summary>
    /// <param name="touched">The keys that the transaction wrote or removed; one may occur several times.</param>
    /// <param name="before">The version that the transaction started from.</param>
    /// <param name="after">The version that it made.</param>
    public static IReadOnlyList<InstanceWrite> Of(List<TouchedKey> touched, StoreView before, StoreView after)
    {
        SortedDictionary<byte[], InstanceWrite>? writes = null;
        foreach (var (tree, key, _) in touched)
        {
            if (tree != Schema.Instances.Tree)
            {
                continue;
            }

            var write = new InstanceWrite(Schema.Instances.Find(before, key), Schema.Instances.Find(after, key));
            if (!ReferenceEquals(write.Before, write.After))
            {
                writes ??= new SortedDictionary<byte[], InstanceWrite>(BytesOrder);
                writes[key] = write;
            }
        }

        return writes is null ? [] : [.. writes.Values];
    }
}
