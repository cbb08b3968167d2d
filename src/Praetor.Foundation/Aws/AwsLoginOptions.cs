namespace Praetor.Foundation.Aws;

/// <summary>
/// The options for creating the bearer token of an <c>aws-iam</c> auth method. An empty string selects the default.
/// </summary>
public sealed class AwsLoginOptions
{
    /// <summary>Whether the token also has a signed request for the caller's role or user.</summary>
    public required bool IncludesEntity { get; init; }

    public required string StsEndpoint { get; init; }

    public required string Region { get; init; }

    /// <summary>Names the cluster that the token is for, so that it cannot be used at another one.</summary>
    public required string ServerId { get; init; }

    /// <summary>The header that carries <see cref="ServerId"/>. Vault and Consul use different headers.</summary>
    public string ServerIdHeader { get; init; } = AwsLoginFormat.ServerIdHeader;

    public required string AccessKeyId { get; init; }

    public required string SecretAccessKey { get; init; }

    public required string SessionToken { get; init; }
}
