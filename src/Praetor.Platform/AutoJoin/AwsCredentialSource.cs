using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.CredentialManagement;
using Amazon.Util;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Finds credentials with the AWS SDK, in the order of AWS's own programs: keys in the environment, a web identity, a
/// profile, the role of the container, the role of the machine. The SDK's default chain is not used: it keeps timers
/// and file watchers until the process ends, and calls STS with the framework's trust in certificates.
/// </summary>
/// <param name="environment">
/// Gives a variable, or null. The SDK reads those of containers and machines from the process.
/// </param>
internal sealed class AwsCredentialSource(AwsTokenService tokens, Func<string, string?> environment)
{
    // As for other calls of a provider; the SDK gives up on an absent metadata service after about half of it.
    private static readonly TimeSpan SearchTimeMax = TimeSpan.FromSeconds(30);

    // The SDK reads ~/.aws for its own settings. After a line that it refuses, such as `[default] # mine`, all its
    // clients fail until the process ends, so it is then told to look elsewhere. Profiles are read by AwsProfiles.
    // Every user of the SDK makes a source before a client.
    static AwsCredentialSource()
    {
        try
        {
            _ = new SharedCredentialsFile();
        }
        catch (Exception unusable) when (unusable is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            AWSConfigs.AWSProfilesLocation = "/dev/null/credentials";
        }
    }

    /// <exception cref="AutoJoinException">There are none.</exception>
    public async Task<AwsCredentials> FindAsync(CancellationToken cancellationToken)
    {
        if (Variable("AWS_ACCESS_KEY_ID") is { } id)
        {
            return Variable("AWS_SECRET_ACCESS_KEY") is { } secret
                ? new(id, secret, Variable("AWS_SESSION_TOKEN") ?? "")
                : throw new AutoJoinException(
                    "no AWS credentials: AWS_ACCESS_KEY_ID is set without AWS_SECRET_ACCESS_KEY"
                );
        }

        using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        slow.CancelAfter(SearchTimeMax);
        try
        {
            // The SDK's calls of containers, machines and programs take no token.
            var source = WebIdentity() ?? Profile() ?? Container() ?? await MachineAsync().WaitAsync(slow.Token);
            var keys = await (await ResolveAsync(source, slow.Token)).GetCredentialsAsync().WaitAsync(slow.Token);
            return new(keys.AccessKey, keys.SecretKey, keys.Token);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // The SDK has no common type for its failures, and none of them may end the agent.
            throw new AutoJoinException($"no AWS credentials: {ReasonOf(failure, "STS")}");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AutoJoinException("no AWS credentials: the credential source did not respond in time");
        }
    }

    /// <summary>Describes a failure of the SDK without a secret.</summary>
    /// <param name="service">Whom the SDK has asked.</param>
    public static string ReasonOf(Exception failure, string service) =>
        failure.GetBaseException() switch
        {
            // The file has changed since the SDK first read it. The SDK quotes the line, which may have a secret.
            InvalidDataException malformed when malformed.Message.StartsWith("Line ", StringComparison.Ordinal) =>
                "a file in ~/.aws has a line that the SDK for .NET does not read; write each setting as `name = value`",
            _ when failure is AmazonServiceException { ErrorCode.Length: > 0 } refusal =>
                $"{service} responded with {refusal.ErrorCode}: {refusal.Message}",
            var cause when cause == failure => cause.Message,
            var cause => $"{failure.Message}: {cause.Message}",
        };

    private static async Task<AWSCredentials> MachineAsync()
    {
        RefuseHttps(EC2InstanceMetadata.ServiceEndpoint);
        // InstanceProfileAWSCredentials also needs iam/info, which proxies of the metadata service do not serve.
        var roles = await EC2InstanceMetadata.GetIAMSecurityCredentialsAsync();
        return roles?.Values.FirstOrDefault() is { AccessKeyId.Length: > 0, SecretAccessKey.Length: > 0 } role
            ? new SessionAWSCredentials(role.AccessKeyId, role.SecretAccessKey, role.Token)
            : throw new AutoJoinException("the instance has no IAM role, or its metadata service does not respond");
    }

    /// <summary>
    /// The SDK takes no handler for these services, so it would decide itself which certificate to trust.
    /// </summary>
    private static void RefuseHttps(string? url)
    {
        if (url is not null && new Uri(url).Scheme != "http")
        {
            throw new AutoJoinException(
                $"{url}: cannot fetch the AWS credentials of a container or instance from this URL. Use an http:// URL"
            );
        }
    }

    private AssumeRoleWithWebIdentityCredentials? WebIdentity() =>
        Variable("AWS_WEB_IDENTITY_TOKEN_FILE") is { } file
            ? new(Path.GetFullPath(file), Variable("AWS_ROLE_ARN"), Variable("AWS_ROLE_SESSION_NAME"))
            : null;

    /// <summary>
    /// Null if the profile has only settings, such as a region, or if none is named and there is no default one.
    /// </summary>
    private AWSCredentials? Profile()
    {
        // Without HOME, as in a service of root, the SDK would look in the working directory.
        var home =
            Variable("HOME")
            ?? Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile,
                Environment.SpecialFolderOption.DoNotVerify
            );
        var files = new AwsProfiles(
            Variable("AWS_CONFIG_FILE") ?? Path.Combine(home, ".aws", "config"),
            Variable("AWS_SHARED_CREDENTIALS_FILE") ?? Path.Combine(home, ".aws", "credentials")
        );
        var name = Variable("AWS_PROFILE") ?? "default";
        if (!files.TryGetProfile(name, out var profile))
        {
            return name == "default" ? null : throw new AutoJoinException($"there is no profile \"{name}\"");
        }

        if (profile.Options is { SsoAccountId: not null } or { LoginSession: not null })
        {
            // The SDK would ask for further packages.
            throw new AutoJoinException("profiles that sign in with a browser are not supported");
        }

        if (profile.Options.RoleArn is not null)
        {
            // The source of the role may be the machine, which the SDK asks as soon as it has read the profile.
            RefuseHttps(EC2InstanceMetadata.ServiceEndpoint);
        }

        // A profile with half of a way to credentials is an error: going on would take the role of the machine instead.
        if (profile.CanCreateAWSCredentials)
        {
            return AWSCredentialsFactory.GetAWSCredentials(profile, files, nonCallbackOnly: true);
        }

        if (profile.Options is { RoleArn: null, AccessKey: null })
        {
            return null;
        }

        throw new AutoJoinException($"the profile \"{name}\" is incomplete");
    }

    private GenericContainerCredentials? Container() =>
        (Variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") ?? Variable("AWS_CONTAINER_CREDENTIALS_FULL_URI")) is null
            ? null
            : new();

    /// <summary>
    /// Takes the roles that a source names, so that the SDK needs no client of its own for them. The SDK has refused
    /// cycles.
    /// </summary>
    private async Task<AWSCredentials> ResolveAsync(AWSCredentials source, CancellationToken cancellationToken)
    {
        switch (source)
        {
            case AssumeRoleWithWebIdentityCredentials identity:
                return await tokens.AssumeAsync(identity, cancellationToken);
            case AssumeRoleAWSCredentials role:
                var caller = await ResolveAsync(role.SourceCredentials, cancellationToken);
                return await tokens.AssumeAsync(role, caller, cancellationToken);
            case GenericContainerCredentials:
                RefuseHttps(Variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"));
                return source;
            default:
                return source;
        }
    }

    private string? Variable(string name) => environment(name) is { Length: > 0 } value ? value : null;
}
