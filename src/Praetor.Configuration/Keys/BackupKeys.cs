using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>backups</c>, which Consul does not have.</summary>
internal static class BackupKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<bool> Enabled = MarkForServers(
        Keys.Bool(
            "backups.enabled",
            true,
            "If false, this server neither writes nor deletes backups, even if there is a backup plan."
        )
    );

    public static readonly ConfigKey<GoDuration> Interval = MarkForServers(
        Keys.Duration("backups.interval", "1h", "The time between automatic backups.").Explain("The minimum is 1s.")
    );

    public static readonly ConfigKey<int> Retain = MarkForServers(
        Keys.Integer("backups.retain", 30, "The number of backups to keep. 0 keeps all backups.")
            .Explain("The minimum is 0.")
    );

    public static readonly ConfigKey<string> LocalPath = MarkForServers(
        Keys.Text(
            "backups.local_path",
            "",
            "The directory in which the leader saves snapshots. Setting a directory or an S3 bucket enables "
                + "automatic backups."
        )
    );

    public static readonly ConfigKey<string> Bucket = MarkForServers(
        Keys.Text(
            "backups.s3.bucket",
            "",
            "The S3 bucket in which the leader saves snapshots. Setting a bucket enables automatic backups."
        )
    );

    public static readonly ConfigKey<string> KeyPrefix = MarkForServers(
        Keys.Text(
                "backups.s3.key_prefix",
                "consul-snapshot",
                "The key prefix of the backups in the S3 bucket. Use a different prefix for each datacenter."
            )
            .Explain("An empty value means no prefix.")
    );

    public static readonly ConfigKey<string> Region = MarkForServers(
        Keys.Text(
            "backups.s3.region",
            "",
            "The region of the S3 bucket. The default is AWS_REGION, then AWS_DEFAULT_REGION, then the region of the AWS profile, then us-east-1."
        )
    );

    public static readonly ConfigKey<string> Endpoint = MarkForServers(
        Keys.Text("backups.s3.endpoint", "", "The URL of an S3-compatible object store to use instead of AWS.")
    );

    public static readonly ConfigKey<bool> ForcePathStyle = MarkForServers(
        Keys.Bool(
            "backups.s3.force_path_style",
            false,
            "Puts the bucket name in the URL path instead of the host name. Most S3-compatible stores require this."
        )
    );

    public static readonly ConfigKey<bool> Encryption = MarkForServers(
        Keys.Bool(
            "backups.s3.server_side_encryption",
            false,
            "Asks the object store to encrypt the backups with a key that it manages."
        )
    );

    public static readonly ConfigKey<string> KmsKey = MarkForServers(
        Keys.Text("backups.s3.kms_key", "", "Asks the object store to encrypt the backups with this AWS KMS key.")
    );

    public static readonly ConfigKey<string> AccessKeyId = MarkForServers(
        Keys.Text(
            "backups.s3.access_key_id",
            "",
            "The ID of the AWS access key. By default, the credentials come from the environment, a profile or a role."
        )
    );

    public static readonly ConfigKey<string> SecretAccessKey = MarkForServers(
        Keys.Text("backups.s3.secret_access_key", "", "The secret of the AWS access key.").Secret()
    );

    public static KeyGroup Group => Keys;

    private static ConfigKey<T> MarkForServers<T>(ConfigKey<T> key) => key.ServerOnly().HasEffect();
}
