using System.Text;
using Praetor.Links.Backups;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Backups;

/// <summary>
/// Decides which record of the last backup a server trusts. Any token with a broad key rule can write
/// <see cref="GoodBackup.Key"/>, and could thereby hide failures or postpone a backup. The leader therefore also
/// records its own backups in the system metadata, which no client can write.
/// </summary>
internal static class BackupRecords
{
    private const string MetadataKey = "praetor-last-backup";

    /// <summary>
    /// The last good backup of a leader; null if there is none. A server without a backup plan reads the KV entry
    /// instead, because a snapshot agent can report only there.
    /// </summary>
    public static GoodBackup? Last(ServerSettings settings, StateView state) =>
        BackupPlans.Of(settings, state, watch: null) is null
            ? GoodBackup.FromJson(state.KvGet(null, GoodBackup.Key).Value?.Value ?? default)
            : GoodBackup.FromJson(Encoding.UTF8.GetBytes(state.SystemMetadata(null, MetadataKey).Value?.Value ?? ""));

    public static SystemMetadataRequest CreateCommand(GoodBackup backup) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = Encoding.UTF8.GetString(backup.ToJson()) },
        };
}
