namespace Praetor.Foundation.Aws;

/// <summary>
/// How the bearer token for an auth method of the type <c>aws-iam</c> is made. An empty text means the default.
/// </summary>
public sealed class AwsLoginOptions
{
    /// <summary>Whether the token also has a signed request for the caller's role or user.</summary>
    public required bool IncludesEntity { get; init; }

    public required string StsEndpoint { get; init; }

    public required string Region { get; init; }

    /// <summary>Names the cluster that the token is for, so that it cannot be used at another one.</summary>
    public required string ServerId { get; init; }

    /// <summary>The header that carries <see cref="ServerId"/>. Vault has another than Consul.</summary>
    public string ServerIdHeader { get; init; } = AwsLoginFormat.ServerIdHeader;

    public required string AccessKeyId { get; init; }

    public required string SecretAccessKey { get; init; }

    public required string SessionToken { get; init; }
}
