namespace Praetor.Foundation.Backups;

/// <summary>
/// The location of backups: a local directory, or a prefix in an S3-compatible bucket. An empty string means "not set".
/// </summary>
public sealed record BackupPlace
{
    private const string Scheme = "s3://";

    /// <summary>The local directory, which is used if no bucket is set.</summary>
    public string DirectoryPath { get; init; } = "";

    public string Bucket { get; init; } = "";

    /// <summary>The prefix of each object key. A slash and the file name follow it.</summary>
    public string KeyPrefix { get; init; } = "";

    /// <summary>Defaults to <c>AWS_REGION</c>, and then to us-east-1.</summary>
    public string Region { get; init; } = "";

    /// <summary>The URL of a store other than AWS. The default scheme is HTTPS.</summary>
    public string Endpoint { get; init; } = "";

    /// <summary>Whether the bucket is named in the path of requests, and not in their host name.</summary>
    public bool ForcesPathStyle { get; init; }

    /// <summary>Whether the store is asked to encrypt with a key of its own (SSE-S3).</summary>
    public bool IsEncrypted { get; init; }

    /// <summary>The KMS key for server-side encryption (SSE-KMS). It takes precedence over SSE-S3.</summary>
    public string KmsKey { get; init; } = "";

    /// <summary>If empty, the credentials are looked up in the same way as in the AWS tools.</summary>
    public string AccessKeyId { get; init; } = "";

    public string SecretAccessKey { get; init; } = "";

    /// <summary>Whether an argument is an S3 URL instead of a local path.</summary>
    public static bool IsInS3(string address) => address.StartsWith(Scheme, StringComparison.Ordinal);

    /// <summary>Returns a copy that points to the given directory or <c>s3://BUCKET/PREFIX</c>.</summary>
    public BackupPlace At(string address) =>
        IsInS3(address) && address[Scheme.Length..].Split('/', 2) is var parts
            ? this with
            {
                Bucket = parts[0],
                KeyPrefix = parts.ElementAtOrDefault(1) ?? "",
            }
            : this with
            {
                DirectoryPath = address,
                Bucket = "",
            };

    /// <summary>Returns a copy that has the access key of <c>other</c>.</summary>
    public BackupPlace WithKeyFrom(BackupPlace other) =>
        this with
        {
            AccessKeyId = other.AccessKeyId,
            SecretAccessKey = other.SecretAccessKey,
        };

    /// <summary>Validates the settings. Returns an error message, or null if they are valid.</summary>
    public string? Fault()
    {
        if (AccessKeyId.Length > 0 != SecretAccessKey.Length > 0)
        {
            return "an access key needs both its ID and its secret";
        }

        if (DirectoryPath.Length > 0 && Bucket.Length > 0)
        {
            return "specify either a local path or an S3 bucket, not both";
        }

        if (DirectoryPath.Length + Bucket.Length == 0)
        {
            return "specify a local path or an S3 bucket";
        }

        if (Bucket.Length == 0 && (IsEncrypted || KmsKey.Length + Endpoint.Length > 0))
        {
            return "the S3 settings require a bucket";
        }

        if (Endpoint.Length > 0 && EndpointUrl() is null)
        {
            return "the S3 endpoint is not an HTTP or HTTPS URL";
        }

        return null;
    }

    /// <summary>Returns null if no endpoint is set, or if it is not an HTTP or HTTPS URL.</summary>
    public Uri? EndpointUrl() =>
        Uri.TryCreate(
            Endpoint.Contains("://", StringComparison.Ordinal) ? Endpoint : $"https://{Endpoint}",
            UriKind.Absolute,
            out var url
        ) && url.Scheme is "http" or "https"
            ? url
            : null;

    /// <summary>The key of a file in the bucket.</summary>
    public string GetKey(string name) => KeyPrefix.Trim('/') is { Length: > 0 } prefix ? $"{prefix}/{name}" : name;

    /// <summary>The path or the address of a file, as <c>snapshot restore</c> takes it.</summary>
    public string GetAddress(string name) =>
        Bucket.Length > 0 ? $"{Scheme}{Bucket}/{GetKey(name)}" : $"{DirectoryPath.TrimEnd('/')}/{name}";

    /// <summary>Returns the directory or the S3 URL with a trailing slash. It never contains the secret key.</summary>
    public override string ToString() => GetAddress("");
}
