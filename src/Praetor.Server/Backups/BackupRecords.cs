using System.Text;
using Praetor.Foundation.Backups;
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
    public const string MetadataKey = "praetor-last-backup";

    /// <summary>
    /// The last good backup of a leader; null if there is none. A server without a backup plan reads the KV store
    /// instead, because a snapshot agent can report only there.
    /// </summary>
    public static GoodBackup? Last(ServerSettings settings, StateView state)
    {
        var record = BackupPlans.Find(settings, state, watch: null) is null
            ? ReadKvRecords(state).MaxBy(static it => it.Time)
            : ReadLeaderRecord(state);
        return record is { IsPending: false } ? record : null;
    }

    /// <summary>
    /// The newest record of a snapshot agent, which can be pending. Null if there is none. The copy of the leader's own
    /// record does not count, because it remains in the KV store after the leader's backups were turned off.
    /// </summary>
    public static GoodBackup? FindSnapshotAgentRecord(StateView state)
    {
        var own = ReadLeaderRecord(state);
        return ReadKvRecords(state).Where(it => it.Time != own?.Time).MaxBy(static it => it.Time);
    }

    private static GoodBackup? ReadLeaderRecord(StateView state) =>
        GoodBackup.FromJson(Encoding.UTF8.GetBytes(state.SystemMetadata(null, MetadataKey).Value?.Value ?? ""));

    private static IEnumerable<GoodBackup> ReadKvRecords(StateView state) =>
        new[] { GoodBackup.Key, GoodBackup.LockKey }
            .Select(key => GoodBackup.FromJson(state.KvGet(null, key).Value?.Value ?? default))
            .OfType<GoodBackup>();

    public static SystemMetadataRequest CreateCommand(GoodBackup backup) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = Encoding.UTF8.GetString(backup.ToJson()) },
        };
}
