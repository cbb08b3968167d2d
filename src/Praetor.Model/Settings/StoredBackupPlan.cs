using Praetor.Foundation.Backups;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Settings;

/// <summary>The backup plan that the cluster stores. It has no field for credentials.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record StoredBackupPlan
{
    // The longest key that S3 accepts.
    private const int LengthMax = 1024;

    /// <summary>
    /// An absolute path on the servers, or <c>s3://BUCKET/PREFIX</c>. An empty location turns the backups off.
    /// </summary>
    public string Location { get; init; } = "";

    /// <summary>The time between backups, such as <c>1h</c>.</summary>
    public string Interval { get; init; } = "";

    /// <summary>The number of backups to keep. 0 keeps all backups.</summary>
    public int Retain { get; init; }

    /// <summary>The region of the S3 bucket.</summary>
    public string Region { get; init; } = "";

    /// <summary>The URL of an S3-compatible object store to use instead of AWS.</summary>
    public string Endpoint { get; init; } = "";

    /// <summary>Whether the bucket name is in the URL path instead of the host name.</summary>
    public bool ForcePathStyle { get; init; }

    /// <summary>Whether the object store encrypts the backups with a key that it manages.</summary>
    public bool ServerSideEncryption { get; init; }

    /// <summary>The AWS KMS key with which the object store encrypts the backups.</summary>
    public string KmsKey { get; init; } = "";

    /// <summary>Why the plan cannot be stored; null if it can.</summary>
    public string? Fault()
    {
        if (Location.Length == 0)
        {
            return this == Empty ? null : "a backup plan needs a location";
        }

        string[] texts = [Location, Interval, Region, Endpoint, KmsKey];
        if (texts.Any(static it => it.Length > LengthMax || it.Any(char.IsControl)))
        {
            return $"a value of the backup plan has a control character, or more than {LengthMax} characters";
        }

        // The servers may run on another operating system than this process.
        if (!BackupPlace.IsInS3(Location) && Location is not (['/', ..] or [_, ':', '\\', ..]))
        {
            return "the location must be an absolute path or s3://BUCKET/PREFIX";
        }

        if (Endpoint.Contains('@', StringComparison.Ordinal))
        {
            return "the S3 endpoint must not contain credentials";
        }

        return GoDuration.TryParse(Interval, out var interval, out _)
            ? PlanWith(interval).Fault()
            : "the interval must be a duration, such as 1h";
    }

    /// <summary>Null if the backups are off, or if the plan is invalid.</summary>
    public BackupPlan? ToPlan() =>
        Fault() is null && GoDuration.TryParse(Interval, out var interval, out _) ? PlanWith(interval) : null;

    private BackupPlan PlanWith(GoDuration interval)
    {
        var access = new BackupPlace
        {
            Region = Region,
            Endpoint = Endpoint,
            ForcesPathStyle = ForcePathStyle,
            IsEncrypted = ServerSideEncryption,
            KmsKey = KmsKey,
        };
        return new BackupPlan(access.At(Location), interval.ToTimeSpan(), Retain);
    }
}

/// <summary>The stored backup plan, and whether the leader follows it.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record BackupSettings
{
    /// <summary>The plan that the cluster stores.</summary>
    public StoredBackupPlan Plan { get; init; } = StoredBackupPlan.Empty;

    /// <summary>
    /// The location in the leader's configuration files. If it is not empty, the leader ignores the stored plan.
    /// </summary>
    public string LocalLocation { get; init; } = "";

    /// <summary>Whether backups are paused, as they are after <c>praetor init -restore</c>.</summary>
    public bool Paused { get; init; }

    /// <summary>The public half of the recovery key. It is empty if the cluster has no usable recovery key.</summary>
    public string RecoveryPublicKey { get; init; } = "";

    /// <summary>Whether the leader encrypts its backups for the recovery key.</summary>
    public bool Encrypted { get; init; }

    /// <summary>Whether the cluster has a recovery key and cluster version 2, which the encryption needs.</summary>
    public bool CanEncrypt { get; init; }

    /// <summary>The remote location at which an operator has accepted unencrypted backups, or an empty string.</summary>
    public string UnencryptedLocation { get; init; } = "";
}
