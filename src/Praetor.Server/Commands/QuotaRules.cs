using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Transactions;
using Praetor.Server.Catalog;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Classifies encoded commands for the <see cref="StateQuota"/>.</summary>
internal static class QuotaRules
{
    /// <summary>Whether commands of this type can add records that count for the size of the state.</summary>
    public static bool Covers(ReadOnlySpan<byte> command) =>
        GetMessageType(command)
            is MessageType.Kvs
                or MessageType.Txn
                or MessageType.Register
                or MessageType.Session
                or MessageType.CoordinateBatchUpdate
                or MessageType.PreparedQuery
                or MessageType.ConfigEntry
                or MessageType.Intention
        || IsAclWrite(GetMessageType(command));

    /// <summary>
    /// Whether the command is a deletion of a type that supports check-and-set. Such a deletion needs no quota, even if
    /// its condition fails.
    /// </summary>
    public static bool IsDeletion(ReadOnlySpan<byte> command) =>
        GetMessageType(command) switch
        {
            MessageType.Kvs => IsDeletion(Read<KvsRequest>(command).Op),
            MessageType.ConfigEntry => IsDeletion(Read<ConfigEntryRequest>(command).Op),
            MessageType.Txn => (Read<TxnRequest>(command).Ops ?? []).All(static it =>
                IsDeletion(it.KV?.Verb ?? it.Node?.Verb ?? it.Service?.Verb ?? it.Check?.Verb ?? "")
            ),
            _ => false,
        };

    /// <summary>
    /// Whether the command may use the quota's reserve, because health checks, locks or security depend on it.
    /// </summary>
    public static bool IsEssential(ReadOnlySpan<byte> command, StateView state) =>
        GetMessageType(command) switch
        {
            MessageType.Session or MessageType.CoordinateBatchUpdate => true,
            MessageType.Kvs => Read<KvsRequest>(command).Op is KvOp.Lock or KvOp.Unlock,
            MessageType.Register => IsForAgentOrKnownChecks(Read<RegisterRequest>(command), state),
            // The leader stores the result of an external check in this form.
            MessageType.Txn => Read<TxnRequest>(command).Ops
                is [{ KV: null, Node: null, Service: null, Check: { Verb: TxnVerb.Cas, Check.ModifyIndex: > 0 } }],
            _ => ChangesAccess(command),
        };

    /// <summary>Whether the command writes intentions or ACL records, which can revoke access.</summary>
    public static bool ChangesAccess(ReadOnlySpan<byte> command) =>
        GetMessageType(command) switch
        {
            MessageType.Intention => true,
            MessageType.ConfigEntry => Read<ConfigEntryRequest>(command).Entry.Kind
                == ConfigEntryKinds.ServiceIntentions,
            var type => IsAclWrite(type),
        };

    private static bool IsAclWrite(MessageType type) =>
        type
            is MessageType.AclTokenSet
                or MessageType.AclPolicySet
                or MessageType.AclRoleSet
                or MessageType.AclAuthMethodSet
                or MessageType.AclBindingRuleSet;

    private static bool IsDeletion(string verb) => verb.StartsWith("delete", StringComparison.Ordinal);

    /// <summary>
    /// All registrations for an agent's node are essential. A Consul agent stops its anti-entropy sync at the first
    /// rejection, and would then send no check results either.
    /// </summary>
    private static bool IsForAgentOrKnownChecks(RegisterRequest request, StateView state) =>
        state.FindCheck(request.Node, MemberRegistration.SerfHealth, peer: "") is not null
        || (
            request.Checks is { Count: > 0 } checks
            && checks.All(it => state.FindCheck(request.Node, it.CheckID, peer: "") is not null)
        );

    private static MessageType GetMessageType(ReadOnlySpan<byte> command) =>
        (MessageType)(command[0] & ~Command.IgnoreUnknownFlag);

    private static T Read<T>(ReadOnlySpan<byte> command)
        where T : IWireRecord<T> => WireRecords.Decode<T>(command[1..]);
}
