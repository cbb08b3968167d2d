using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Applies each type of command to a transaction, without other side effects.</summary>
/// <param name="metrics">Null for the state quota's trial runs, which can use any thread.</param>
internal sealed class StateCommands(CommandMetrics? metrics)
{
    /// <summary>Null for a command that this version does not know.</summary>
    public CommandResult? Apply(StateTransaction transaction, ReadOnlySpan<byte> command)
    {
        var record = command[1..];
        var type = (MessageType)(command[0] & ~Command.IgnoreUnknownFlag);
        switch (type)
        {
            case MessageType.Register:
                return DoneUnlessRejected(transaction.EnsureRegistration(Read<RegisterRequest>(record)));
            case MessageType.Deregister:
                transaction.Deregister(Read<DeregisterRequest>(record));
                return CommandResult.Done;
            case MessageType.Kvs:
                return Kvs(transaction, Read<KvsRequest>(record));
            case MessageType.Session:
                return Session(transaction, Read<SessionRequest>(record));
            case MessageType.Tombstone:
                return Tombstones(transaction, Read<TombstoneRequest>(record));
            case MessageType.CoordinateBatchUpdate:
                return Coordinates(transaction, record);
            case MessageType.Txn:
                return new CommandResult.Transaction(transaction.Txn(Read<TxnRequest>(record).Ops ?? []));
            case MessageType.Autopilot:
                return Autopilot(transaction, Read<AutopilotSetConfigRequest>(record));
            case MessageType.SystemMetadata:
                return SystemMetadata(transaction, Read<SystemMetadataRequest>(record));
            case MessageType.PreparedQuery:
                return PreparedQuery(transaction, Read<PreparedQueryRequest>(record));
            case MessageType.AclBootstrap
            or (>= MessageType.AclTokenSet and <= MessageType.AclPolicyDelete)
            or (>= MessageType.AclRoleSet and <= MessageType.AclAuthMethodDelete):
                return DoneUnlessRejected(AclCommands.Apply(transaction, type, record));
            case MessageType.Intention:
                return Intention(transaction, Read<IntentionRequest>(record));
            case MessageType.ConnectCA:
                return CertificateAuthority(transaction, Read<CARequest>(record));
            case MessageType.ConnectCALeaf:
                // Consul's leader uses the entry's index as a unique number for a certificate.
                return new CommandResult.Serial(transaction.Index);
            case MessageType.ConfigEntry:
                return ConfigEntry(transaction, Read<ConfigEntryRequest>(record));
            case MessageType.FederationState:
                return FederationState(transaction, Read<FederationStateRequest>(record));
            case >= MessageType.PeeringWrite and <= MessageType.PeeringSecretsWrite:
                return DoneUnlessRejected(PeeringCommands.Apply(transaction, type, record));
            case MessageType.ResourceOperation when ResourceCommands.Apply(transaction, record) is { } outcome:
                return CommandResult.Create(outcome);
            case MessageType.UpdateVirtualIP:
                return ManualVirtualIPs(transaction, Read<ServiceVirtualIP>(record));
            case MessageType.RaftLogVerifierCheckpoint:
                return new CommandResult.Checkpoint(transaction.Index);
            case MessageType.Journal:
                return CommandResult.Done;
            case MessageType.LegacyAcl:
                return new CommandResult.Rejected("legacy ACL command has been removed with the legacy ACL system");
            default:
                return null;
        }
    }

    private static T Read<T>(ReadOnlySpan<byte> record)
        where T : IWireRecord<T> => WireRecords.Decode<T>(record);

    /// <summary>For commands whose proposer only needs to know about a rejection.</summary>
    private static CommandResult DoneUnlessRejected(WriteOutcome outcome) =>
        outcome.IsRejected ? new CommandResult.Rejected(outcome.Rejection) : CommandResult.Done;

    private CommandResult Kvs(StateTransaction transaction, KvsRequest request)
    {
        metrics?.Operation(request.Op);
        return CommandResult.Create(KvCommands.Apply(transaction, request));
    }

    private CommandResult Tombstones(StateTransaction transaction, TombstoneRequest request)
    {
        metrics?.Operation(request.Op);
        transaction.ReapTombstones(request.ReapIndex);
        return CommandResult.Done;
    }

    private CommandResult ConfigEntry(StateTransaction transaction, ConfigEntryRequest request)
    {
        metrics?.Operation(request.Op);
        return CommandResult.Create(MeshCommands.ApplyConfigEntry(transaction, request));
    }

    private CommandResult PreparedQuery(StateTransaction transaction, PreparedQueryRequest request)
    {
        metrics?.Operation(request.Op);
        switch (request.Op)
        {
            case PreparedQueryOp.Create or PreparedQueryOp.Update:
                return DoneUnlessRejected(transaction.SetPreparedQuery(request.Query));
            case PreparedQueryOp.Delete:
                transaction.DeletePreparedQuery(request.Query.ID);
                return CommandResult.Done;
            default:
                return new CommandResult.Rejected($"Invalid PreparedQuery operation: {request.Op}");
        }
    }

    private CommandResult Intention(StateTransaction transaction, IntentionRequest request)
    {
        metrics?.Operation(request.Op);
        return DoneUnlessRejected(MeshCommands.ApplyIntention(transaction, request));
    }

    private CommandResult CertificateAuthority(StateTransaction transaction, CARequest request)
    {
        metrics?.Operation(request.Op);
        return MeshCommands.ApplyCertificateAuthority(transaction, request);
    }

    private CommandResult FederationState(StateTransaction transaction, FederationStateRequest request)
    {
        metrics?.Operation(request.Op);
        var state = request.State ?? StoredRecord<FederationState>.Empty;
        switch (request.Op)
        {
            case FederationStateRequest.Upsert:
                transaction.SetFederationState(state);
                return CommandResult.Done;
            case FederationStateRequest.Delete:
                transaction.DeleteFederationState(state.Value.Datacenter);
                return CommandResult.Done;
            default:
                return new CommandResult.Rejected($"invalid federation state operation type: {request.Op}");
        }
    }

    /// <summary>Returns the services that lost an address, or <c>Done</c> if the service has no virtual IP.</summary>
    private static CommandResult ManualVirtualIPs(StateTransaction transaction, ServiceVirtualIP request) =>
        transaction.AssignManualVirtualIPs(request.Service, request.ManualIPs) is { } losers
            ? new CommandResult.AddressesTaken(losers)
            : CommandResult.Done;

    private CommandResult Session(StateTransaction transaction, SessionRequest request)
    {
        metrics?.Operation(request.Op);
        if (request.Op == SessionOp.Create)
        {
            return DoneUnlessRejected(transaction.SessionCreate(request.Session));
        }

        transaction.SessionDestroy(request.Session.ID);
        return CommandResult.Done;
    }

    private static CommandResult Coordinates(StateTransaction transaction, ReadOnlySpan<byte> record)
    {
        var reader = new MsgPackReader(record);
        transaction.UpdateCoordinates(
            MsgPackCollections.ReadList(ref reader, Model.Coordinates.Coordinate.ReadMsgPack) ?? []
        );
        return CommandResult.Done;
    }

    private static CommandResult Autopilot(StateTransaction transaction, AutopilotSetConfigRequest request)
    {
        if (request.CompareAndSet)
        {
            return CommandResult.Create(
                transaction.SetAutopilotConfigIfUnchanged(request.Config, request.Config.ModifyIndex)
            );
        }

        transaction.SetAutopilotConfig(request.Config);
        return CommandResult.Done;
    }

    private static CommandResult SystemMetadata(StateTransaction transaction, SystemMetadataRequest request)
    {
        if (request.Entry is not { } entry)
        {
            return CommandResult.Done;
        }

        if (request.Op == "delete")
        {
            transaction.DeleteSystemMetadata(entry.Key);
        }
        else
        {
            transaction.SetSystemMetadata(entry);
        }

        return CommandResult.Done;
    }
}
