using System.Text;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.Model.Settings;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Backups;

/// <summary>Reads the backup plan that the cluster stores, and decides which plan a server follows.</summary>
internal static class BackupPlans
{
    // The plan is stored in the system metadata, which Consul preserves and for which Consul has no write API. In the
    // KV store, any token with a broad key rule could redirect the backups, which contain all secrets.
    public const string MetadataKey = "praetor-backup-plan";

    // The pause is not a field of the stored plan, because it also applies to a plan in a server's configuration.
    public const string PausedKey = "praetor-backups-paused";

    // The place at which an operator has accepted unencrypted backups. This is not a field of the stored plan either,
    // because Praetor 1.0 takes no backups if the plan has an unknown field.
    public const string UnencryptedKey = "praetor-backups-unencrypted";

    /// <summary>The plan of the server's configuration, or else the stored plan; null for no backups.</summary>
    public static BackupPlan? Find(ServerSettings settings, StateView state, WatchSet? watch) =>
        settings.Backups ?? StoredIn(state, watch).Plan.ToPlan();

    public static (ulong Index, StoredBackupPlan Plan) StoredIn(StateView state, WatchSet? watch)
    {
        var (index, entry) = state.SystemMetadata(watch, MetadataKey);
        try
        {
            return (index, GoJson.Decode<StoredBackupPlan>(Encoding.UTF8.GetBytes(entry?.Value ?? "{}")));
        }
        catch (JsonFormatException)
        {
            // A restored snapshot can contain an invalid plan. `praetor settings show` then reports that backups are
            // off.
            return (index, StoredBackupPlan.Empty);
        }
    }

    public static bool IsPaused(StateView state, WatchSet? watch) =>
        state.SystemMetadata(watch, PausedKey).Value is not null;

    public static bool IsEncrypted(StateView state, WatchSet? watch) =>
        state.SystemMetadata(watch, BackupEncryption.MetadataKey).Value is not null;

    /// <summary>The result of <see cref="BackupPlace.ToString"/> for the accepted place, or an empty string.</summary>
    public static string ReadUnencryptedLocation(StateView state) =>
        state.SystemMetadata(null, UnencryptedKey).Value?.Value ?? "";

    /// <summary>Whether the backups leave the host in plaintext, although no operator has accepted that.</summary>
    public static bool IsExposed(BackupPlan? plan, StateView state) =>
        plan is { Place.Bucket.Length: > 0 }
        && !IsEncrypted(state, watch: null)
        && ReadUnencryptedLocation(state) != plan.Place.ToString();

    public static SystemMetadataRequest BuildEncryptionCommand(bool isOn) =>
        new()
        {
            Op = isOn ? "upsert" : "delete",
            Entry = new() { Key = BackupEncryption.MetadataKey, Value = "on" },
        };

    public static SystemMetadataRequest BuildUnencryptedCommand(BackupPlace place) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = UnencryptedKey, Value = place.ToString() },
        };

    public static SystemMetadataRequest BuildPauseCommand(bool isPaused) =>
        new()
        {
            Op = isPaused ? "upsert" : "delete",
            Entry = new() { Key = PausedKey, Value = "true" },
        };

    public static SystemMetadataRequest BuildCommand(StoredBackupPlan plan) =>
        new()
        {
            Op = plan.Location.Length > 0 ? "upsert" : "delete",
            Entry = new() { Key = MetadataKey, Value = Encoding.UTF8.GetString(GoJson.Encode(plan, GoJson.Compact)) },
        };
}
