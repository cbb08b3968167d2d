using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Foundation.Backups;

/// <summary>
/// Describes a backup that was read back and verified. The KV entry <see cref="Key"/> holds the latest one as JSON. The
/// next snapshot agent computes from that entry when a backup is due. Servers that take backups write the entry for
/// users, but trust only a record of their own.
/// </summary>
/// <param name="Address">The backup's path or address, in the form that <c>snapshot restore</c> accepts.</param>
/// <param name="Time">When the backup started.</param>
/// <param name="Interval">The time from that start until the next backup is due.</param>
public sealed record GoodBackup(string Address, DateTimeOffset Time, TimeSpan Interval)
{
    /// <summary>
    /// Has the same prefix as the default lock of <c>snapshot agent</c>, so that one rule of a policy covers both.
    /// </summary>
    public const string Key = "consul-snapshot/last-backup";

    /// <summary>
    /// The default lock of <c>snapshot agent</c>. A token that was made for Consul's snapshot agent may write no other
    /// key, so the record is then the value of the lock.
    /// </summary>
    public const string LockKey = "consul-snapshot/lock";

    private const string IntervalMember = "IntervalSeconds";

    /// <summary>The result of <see cref="BackupJob.HashKeys"/> when the backup started.</summary>
    public string KeysHash { get; init; } = "";

    /// <summary>Whether this record is from <see cref="Pending"/>, and describes no backup.</summary>
    public bool IsPending => Time == default;

    /// <summary>Says only that backups are expected, so that <c>status</c> warns if none succeeds.</summary>
    public static GoodBackup Pending(TimeSpan interval) => new("", default, interval);

    /// <summary>Returns null if the JSON is empty or does not describe a backup.</summary>
    public static GoodBackup? FromJson(ReadOnlyMemory<byte> json)
    {
        if (json.IsEmpty)
        {
            return null;
        }

        try
        {
            using var document = JsonDocument.Parse(json);
            var members = document.RootElement;
            return new GoodBackup(
                members.GetProperty(nameof(Address)).GetString() ?? "",
                members.GetProperty(nameof(Time)).GetDateTimeOffset(),
                TimeSpan.FromSeconds(members.GetProperty(IntervalMember).GetUInt32())
            )
            {
                KeysHash = members.TryGetProperty(nameof(KeysHash), out var hash) ? hash.GetString() ?? "" : "",
            };
        }
        catch (Exception other)
            when (other is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            // Any token with write permission can overwrite the key. The next backup then starts at once, and replaces
            // the value.
            return null;
        }
    }

    public byte[] ToJson()
    {
        var json = new JsonObject
        {
            [nameof(Address)] = Address,
            [nameof(Time)] = Time,
            [IntervalMember] = uint.CreateSaturating(Math.Ceiling(Interval.TotalSeconds)),
        };
        if (KeysHash.Length > 0)
        {
            json[nameof(KeysHash)] = KeysHash;
        }

        return Encoding.UTF8.GetBytes(json.ToJsonString());
    }
}
