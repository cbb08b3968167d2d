using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Snapshots;

/// <summary>The flags for access to S3, with the same names as in Consul's snapshot agent.</summary>
/// <param name="hasCredentials">Whether the command accepts an access key.</param>
public sealed class S3Flags(GoFlagSet flags, bool hasCredentials = true)
{
    private readonly GoFlag<string> _region = flags.AddString(
        "aws-s3-region",
        "",
        "The region of the S3 bucket. The default is AWS_REGION, then AWS_DEFAULT_REGION, then the region of the AWS profile, then us-east-1."
    );
    private readonly GoFlag<string> _endpoint = flags.AddString(
        "aws-s3-endpoint",
        "",
        "The URL of an S3-compatible object store to use instead of AWS."
    );
    private readonly GoFlag<bool> _pathStyle = flags.AddBool(
        "aws-s3-force-path-style",
        false,
        "Puts the bucket name in the URL path instead of the host name. Most S3-compatible stores require this."
    );
    private readonly GoFlag<string>? _keyId = hasCredentials
        ? flags.AddString(
            "aws-access-key-id",
            "",
            "The ID of the AWS access key. By default, the credentials come from the environment, a profile or a role."
        )
        : null;
    private readonly GoFlag<string>? _secret = hasCredentials
        ? flags.AddString(
            "aws-secret-access-key",
            "",
            "The secret of the AWS access key. Prefer AWS_SECRET_ACCESS_KEY, because other users can see flags "
                + "in the process list."
        )
        : null;

    /// <summary>The access settings, without a directory or a bucket.</summary>
    public BackupPlace Access =>
        new()
        {
            Region = _region.Value,
            Endpoint = _endpoint.Value,
            ForcesPathStyle = _pathStyle.Value,
            AccessKeyId = _keyId?.Value ?? "",
            SecretAccessKey = _secret?.Value ?? "",
        };
}
