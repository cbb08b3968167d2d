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
    /// In bytes, without its keys in the trees. 0 for null, for most derived records, and for those that only servers
    /// and operators write.
    /// </summary>
    public static long Of(object? record) =>
        record switch
        {
            DirEntry it => it.HeapBytes(),

            // With room for the longest status, in the record and in its key, so that a change of health adds nothing.
            HealthCheck it => it.HeapBytes() + (3 * Math.Max(0, HealthStatus.Critical.Length - it.Status.Length)),
            ServiceRecord it => it.Service.HeapBytes() + HeapSize.OfText(it.Node),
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

            // Derived, but as in Consul they stay when their instance is overwritten with another name.
            ServiceVirtualIP it => it.HeapBytes(),
            IndexEntry it => it.HeapBytes(),
            _ => 0,
        };
}
