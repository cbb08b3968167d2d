using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Sessions;

namespace Praetor.State.Tables;

/// <summary>Estimates the memory of the records that clients write, for <see cref="StateStore.Bytes"/>.</summary>
internal static class RecordSize
{
    /// <summary>
    /// Returns the size of a record in bytes, without its keys in the trees. The size is 0 for null, for most derived
    /// records, and for the records that only servers and operators write.
    /// </summary>
    public static long Estimate(object? record) =>
        record switch
        {
            // The generated estimate counts a field for ExpiresAt, which is a separate object if it is set.
            DirEntry it => it.HeapBytes() - sizeof(long) + (it.ExpiresAt is null ? 0 : HeapSize.EstimateObject(3)),

            // The size includes room for the longest status, in the record and in its key. A change of health therefore
            // never increases the size.
            HealthCheck it => it.HeapBytes() + (3 * Math.Max(0, HealthStatus.Critical.Length - it.Status.Length)),
            ServiceRecord it => it.Service.HeapBytes() + HeapSize.EstimateText(it.Node),
            Node it => it.HeapBytes(),
            Session it => it.HeapBytes(),
            Coordinate it => it.HeapBytes(),
            PreparedQuery it => it.HeapBytes(),
            AclToken it => it.HeapBytes(),
            AclPolicy it => it.HeapBytes(),
            AclRole it => it.HeapBytes(),
            AclAuthMethod it => it.HeapBytes(),
            AclBindingRule it => it.HeapBytes(),
            ConfigEntry it => it.Content.HeapBytes(),

            // These records are derived. They count because, as in Consul, they remain when their instance is
            // overwritten with another service name.
            ServiceVirtualIP it => it.HeapBytes(),
            IndexEntry it => it.HeapBytes(),
            _ => 0,
        };
}
