using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Classifies encoded commands for the <see cref="StateQuota"/>.</summary>
internal static class QuotaRules
{
    /// <summary>Whether commands of this type can add records that count for the size of the state.</summary>
    public static bool Covers(ReadOnlySpan<byte> command) =>
        TypeOf(command)
            is MessageType.Kvs
                or MessageType.Txn
                or MessageType.Register
                or MessageType.Session
                or MessageType.CoordinateBatchUpdate
                or MessageType.PreparedQuery
                or MessageType.ConfigEntry
                or MessageType.Intention
                or MessageType.AclTokenSet;

    /// <summary>Recognizes the deletions that can have a condition. They need no room even if the condition fails.</summary>
    public static bool IsDeletion(ReadOnlySpan<byte> command) =>
        TypeOf(command) switch
        {
            MessageType.Kvs => IsDeletion(Read<KvsRequest>(command).Op),
            MessageType.ConfigEntry => IsDeletion(Read<ConfigEntryRequest>(command).Op),
            MessageType.Txn => (Read<TxnRequest>(command).Ops ?? []).All(static it =>
                IsDeletion(it.KV?.Verb ?? it.Service?.Verb ?? it.Check?.Verb ?? it.Node?.Verb ?? "")
            ),
            _ => false,
        };

    /// <summary>Whether the command may use the reserve, because health checks, locks or security depend on it.</summary>
    public static bool IsEssential(ReadOnlySpan<byte> command, StateView state) =>
        TypeOf(command) switch
        {
            MessageType.Session or MessageType.AclTokenSet or MessageType.Intention => true,
            MessageType.CoordinateBatchUpdate => true,
            MessageType.Kvs => Read<KvsRequest>(command).Op is KvOp.Lock or KvOp.Unlock,
            MessageType.ConfigEntry => Read<ConfigEntryRequest>(command).Entry.Kind
                == ConfigEntryKinds.ServiceIntentions,
            MessageType.Register => IsUpdateOfHealthOrNode(Read<RegisterRequest>(command), state),
            _ => false,
        };

    private static bool IsDeletion(string verb) => verb.StartsWith("delete", StringComparison.Ordinal);

    /// <summary>An agent sends a service along with each result of its checks.</summary>
    private static bool IsUpdateOfHealthOrNode(RegisterRequest request, StateView state) =>
        request.Checks is { Count: > 0 } checks
            ? checks.All(it => state.FindCheck(request.Node, it.CheckID) is not null)
            : request.Service is null && state.FindNode(new Node { Name = request.Node }) is not null;

    private static MessageType TypeOf(ReadOnlySpan<byte> command) =>
        (MessageType)(command[0] & ~Command.IgnoreUnknownFlag);

    private static T Read<T>(ReadOnlySpan<byte> command)
        where T : IWireRecord<T> => WireRecords.Decode<T>(command[1..]);
}
