using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Applies the commands for config entries, intentions and the CA.</summary>
internal static class MeshCommands
{
    public static WriteOutcome ApplyConfigEntry(StateTransaction transaction, ConfigEntryRequest request)
    {
        var entry = request.Entry;
        switch (request.Op)
        {
            case ConfigEntryOp.Upsert:
                return transaction.SetConfigEntry(entry);
            case ConfigEntryOp.UpsertCas:
                return transaction.SetConfigEntryIfUnchanged(entry);
            case ConfigEntryOp.UpsertWithStatusCas:
                return transaction.SetConfigEntryIfUnchanged(entry, withStatus: true);
            case ConfigEntryOp.Delete:
                return transaction.DeleteConfigEntry(entry.Kind, entry.Name);
            case ConfigEntryOp.DeleteCas:
                return transaction.DeleteConfigEntryIfUnchanged(entry);
            default:
                return WriteOutcome.Rejected($"invalid config entry operation type: {request.Op}");
        }
    }

    /// <summary>A request contains either a legacy intention or a mutation of a config entry.</summary>
    public static WriteOutcome ApplyIntention(StateTransaction transaction, IntentionRequest request)
    {
        if (request.Op == IntentionRequest.DeleteAll)
        {
            transaction.DeleteLegacyIntentions();
            return WriteOutcome.Done;
        }

        if (request.Mutation is { } mutation)
        {
            return transaction.MutateIntention(request.Op, mutation);
        }

        var intention = request.Intention ?? StoredRecord<Intention>.Empty;
        switch (request.Op)
        {
            case IntentionRequest.Create or IntentionRequest.Update:
                transaction.SetLegacyIntention(intention);
                return WriteOutcome.Done;
            case IntentionRequest.Delete:
                transaction.DeleteLegacyIntention(intention.Value.ID);
                return WriteOutcome.Done;
            default:
                return WriteOutcome.Rejected($"Invalid Intention operation '{request.Op}'");
        }
    }

    /// <summary>Returns whether the condition held, or a serial number.</summary>
    public static CommandResult ApplyCertificateAuthority(StateTransaction transaction, CARequest request)
    {
        var configuration = request.Config ?? StoredRecord<CAConfiguration>.Empty;
        var state = request.ProviderState ?? StoredRecord<CAProviderState>.Empty;
        switch (request.Op)
        {
            case "set-config" when configuration.Value.ModifyIndex != 0:
                return CommandResult.Create(transaction.SetCAConfigurationIfUnchanged(configuration));
            case "set-config":
                transaction.SetCAConfiguration(configuration);
                return CommandResult.Done;
            case "set-roots":
                return CommandResult.Create(transaction.SetCARoots(request.Roots ?? [], request.Index));
            case "set-roots-config":
                return CommandResult.Create(
                    transaction.SetCARootsAndConfiguration(request.Roots ?? [], request.Index, configuration)
                );
            case "set-provider-state":
                transaction.SetCAProviderState(state);
                return CommandResult.Done;
            case "delete-provider-state":
                transaction.DeleteCAProviderState(state.Value.ID);
                return CommandResult.Done;
            case "increment-provider-serial":
                return new CommandResult.Serial(transaction.TakeCertificateSerial());
            default:
                return new CommandResult.Rejected($"Invalid CA operation '{request.Op}'");
        }
    }
}
