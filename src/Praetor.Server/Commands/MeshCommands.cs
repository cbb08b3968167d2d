using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>What the commands of the service mesh do: configuration entries, intentions and the certificate authority.</summary>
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
                transaction.DeleteConfigEntry(entry.Kind, entry.Name);
                return WriteOutcome.Done;
            case ConfigEntryOp.DeleteCas:
                return transaction.DeleteConfigEntryIfUnchanged(entry);
            default:
                return WriteOutcome.Refused($"invalid config entry operation type: {request.Op}");
        }
    }

    /// <summary>A request has an intention for the old table or a mutation of a configuration entry.</summary>
    public static WriteOutcome ApplyIntention(StateTransaction transaction, EncodedRecord request)
    {
        var op = request.Text("Op"u8);
        if (op == IntentionRequest.DeleteAll)
        {
            transaction.DeleteLegacyIntentions();
            return WriteOutcome.Done;
        }

        if (request.Record("Mutation"u8) is { } mutation)
        {
            return Mutate(transaction, op, mutation);
        }

        var intention = request.Record("Intention"u8) ?? EncodedRecord.Empty;
        switch (op)
        {
            case "create" or "update":
                transaction.SetLegacyIntention(intention);
                return WriteOutcome.Done;
            case "delete":
                transaction.DeleteLegacyIntention(intention.Text("ID"u8));
                return WriteOutcome.Done;
            default:
                return WriteOutcome.Refused($"Invalid Intention operation '{op}'");
        }
    }

    /// <summary>Answers whether the condition held, or a serial number.</summary>
    public static object ApplyCertificateAuthority(StateTransaction transaction, EncodedRecord request)
    {
        var configuration = request.Record("Config"u8) ?? EncodedRecord.Empty;
        var state = request.Record("ProviderState"u8) ?? EncodedRecord.Empty;
        switch (request.Text("Op"u8))
        {
            case "set-config" when configuration.ModifyIndex != 0:
                return transaction.SetCAConfigurationIfUnchanged(configuration);
            case "set-config":
                transaction.SetCAConfiguration(configuration);
                return WriteOutcome.Done;
            case "set-roots":
                return transaction.SetCARoots(request.Records("Roots"u8), request.Number("Index"u8));
            case "set-roots-config":
                return transaction.SetCARootsAndConfiguration(
                    request.Records("Roots"u8),
                    request.Number("Index"u8),
                    configuration
                );
            case "set-provider-state":
                transaction.SetCAProviderState(state);
                return WriteOutcome.Done;
            case "delete-provider-state":
                transaction.DeleteCAProviderState(state.Text("ID"u8));
                return WriteOutcome.Done;
            case "increment-provider-serial":
                return transaction.TakeCertificateSerial();
            default:
                return WriteOutcome.Refused($"Invalid CA operation '{request.Text("Op"u8)}'");
        }
    }

    private static WriteOutcome Mutate(StateTransaction transaction, string op, EncodedRecord mutation)
    {
        var id = mutation.Text("ID"u8);
        var destination = mutation.Record("Destination"u8)?.Text("Name"u8) ?? "";
        var source = mutation.Record("Value"u8) ?? EncodedRecord.Empty;
        switch (op)
        {
            case "create":
                return transaction.CreateIntention(destination, source);
            case "update":
                return transaction.UpdateIntention(id, source);
            case ConfigEntryOp.Upsert:
                return transaction.UpsertIntention(destination, source);
            case "delete" when id.Length > 0:
                return transaction.DeleteIntention(id);
            case "delete":
                return transaction.DeleteIntention(destination, mutation.Record("Source"u8) ?? EncodedRecord.Empty);
            default:
                return WriteOutcome.Refused($"Invalid Intention operation '{op}'");
        }
    }
}
