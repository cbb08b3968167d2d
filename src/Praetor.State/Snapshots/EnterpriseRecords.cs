using Praetor.Foundation.Wire;
using Praetor.Model.Operations;

namespace Praetor.State.Snapshots;

/// <summary>Recognizes the snapshot records and commands that only Consul Enterprise writes.</summary>
public static class EnterpriseRecords
{
    private const byte FirstType = 64;

    public static bool HasType(byte type) => type is (byte)MessageType.Area or >= FirstType;

    /// <summary>
    /// Whether a valid record is in a namespace or partition other than <c>default</c>. Praetor drops these fields, so
    /// the record would replace another record with the same name.
    /// </summary>
    /// <remarks>
    /// Types that can keep such a field, such as config entries and coordinates, are not examined. Otherwise, a client
    /// could write a record that keeps the servers from loading their own snapshots.
    /// </remarks>
    public static bool HasOtherTenant(MessageType type, ReadOnlySpan<byte> record)
    {
        var dropsTenant =
            type
            is MessageType.Register
                or MessageType.Kvs
                or MessageType.Session
                or MessageType.AclTokenSet
                or MessageType.AclPolicySet
                or MessageType.AclRoleSet
                or MessageType.AclBindingRuleSet
                or MessageType.AclAuthMethodSet;

        // The search saves nearly all records from being decoded twice.
        return dropsTenant
            && (record.IndexOf("Namespace"u8) >= 0 || record.IndexOf("Partition"u8) >= 0)
            && NamesOtherTenant(record, isOutermost: true);
    }

    private static bool NamesOtherTenant(ReadOnlySpan<byte> map, bool isOutermost)
    {
        var reader = new MsgPackReader(map);
        if (reader.NextKind != MsgPackKind.Map)
        {
            return false;
        }

        for (var fields = reader.EnterMap(); fields > 0; fields--)
        {
            var isOther = reader.ReadString() switch
            {
                "Namespace" or "Partition" => new MsgPackReader(reader.Unread).ReadString() is not ("" or "default"),
                "Service" or "Check" or "DirEnt" or "Session" when isOutermost => NamesOtherTenant(
                    reader.Unread,
                    isOutermost: false
                ),
                _ => false,
            };
            if (isOther)
            {
                return true;
            }

            reader.Skip();
        }

        return false;
    }
}
