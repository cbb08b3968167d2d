namespace Praetor.Foundation.Backups;

/// <summary>
/// Where backups are kept: a folder of this machine, or a prefix in a bucket of S3 or of a compatible store. Empty
/// texts mean "not set".
/// </summary>
public sealed record BackupPlace
{
    private const string Scheme = "s3://";

    /// <summary>The folder; used if there is no bucket.</summary>
    public string Folder { get; init; } = "";

    public string Bucket { get; init; } = "";

    /// <summary>What stands before the slash and the name in each key.</summary>
    public string KeyPrefix { get; init; } = "";

    /// <summary>Without it, that of <c>AWS_REGION</c>, or else us-east-1.</summary>
    public string Region { get; init; } = "";

    /// <summary>The URL of another store than AWS's; without a scheme it is asked by HTTPS.</summary>
    public string Endpoint { get; init; } = "";

    /// <summary>Whether the bucket is named in the path of requests, and not in their host name.</summary>
    public bool ForcesPathStyle { get; init; }

    /// <summary>Whether the store is asked to encrypt with a key of its own (SSE-S3).</summary>
    public bool IsEncrypted { get; init; }

    /// <summary>The key of KMS with which the store is asked to encrypt instead (SSE-KMS).</summary>
    public string KmsKey { get; init; } = "";

    /// <summary>Without it, credentials are searched as AWS's programs do.</summary>
    public string AccessKeyId { get; init; } = "";

    public string SecretAccessKey { get; init; } = "";

    /// <summary>Whether an argument is an address in S3, and no path.</summary>
    public static bool IsInS3(string address) => address.StartsWith(Scheme, StringComparison.Ordinal);

    /// <summary>This way to the store, for a folder or for <c>s3://BUCKET/PREFIX</c>.</summary>
    public BackupPlace At(string address) =>
        IsInS3(address) && address[Scheme.Length..].Split('/', 2) is var parts
            ? this with
            {
                Bucket = parts[0],
                KeyPrefix = parts.ElementAtOrDefault(1) ?? "",
            }
            : this with
            {
                Folder = address,
                Bucket = "",
            };

    /// <summary>This place with the access key of another.</summary>
    public BackupPlace WithKeyOf(BackupPlace other) =>
        this with
        {
            AccessKeyId = other.AccessKeyId,
            SecretAccessKey = other.SecretAccessKey,
        };

    /// <summary>What contradicts itself; null if nothing does.</summary>
    public string? Fault()
    {
        if (AccessKeyId.Length > 0 != SecretAccessKey.Length > 0)
        {
            return "an access key needs both its ID and its secret";
        }

        if (Folder.Length > 0 && Bucket.Length > 0)
        {
            return "specify either a local path or an S3 bucket, not both";
        }

        if (Folder.Length + Bucket.Length == 0)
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

    /// <summary>Null for AWS itself, and if the endpoint is no URL.</summary>
    public Uri? EndpointUrl() =>
        Uri.TryCreate(
            Endpoint.Contains("://", StringComparison.Ordinal) ? Endpoint : $"https://{Endpoint}",
            UriKind.Absolute,
            out var url
        ) && url.Scheme is "http" or "https"
            ? url
            : null;

    /// <summary>The key of a file in the bucket.</summary>
    public string KeyOf(string name) => KeyPrefix.Trim('/') is { Length: > 0 } prefix ? $"{prefix}/{name}" : name;

    /// <summary>The path or the address of a file, as <c>snapshot restore</c> takes it.</summary>
    public string AddressOf(string name) =>
        Bucket.Length > 0 ? $"{Scheme}{Bucket}/{KeyOf(name)}" : $"{Folder.TrimEnd('/')}/{name}";

    /// <summary>The folder or the address, with a slash at its end. Never the secret.</summary>
    public override string ToString() => AddressOf("");
}
