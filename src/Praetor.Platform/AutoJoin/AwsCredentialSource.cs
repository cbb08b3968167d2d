using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.CredentialManagement;
using Praetor.Files;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Finds credentials with the AWS SDK, in the order of AWS's own programs: keys in the environment, a web identity, a
/// profile, the role of the container, the role of the instance. The SDK's default chain is not used: it keeps timers
/// and file watchers until the process ends, and calls STS with .NET's own certificate validation.
/// </summary>
/// <param name="environment">
/// Returns an environment variable, or null. The SDK reads the variables for a container's role directly from the
/// process.
/// </param>
internal sealed class AwsCredentialSource(AwsTokenService tokens, Func<string, string?> environment)
{
    // The same timeout as for other provider calls.
    private static readonly TimeSpan SearchTimeMax = TimeSpan.FromSeconds(30);

    // The SDK reads its own settings from ~/.aws. If it rejects a line, such as `[default] # mine`, all of its clients
    // fail until the process exits. In that case it is pointed to another location. AwsProfiles still reads the
    // profiles. Every user of the SDK creates this class before it creates a client.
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

    /// <exception cref="AutoJoinException">No credentials were found.</exception>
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
            string? process = null;
            // The SDK's call for a container's credentials takes no cancellation token.
            var source = WebIdentity() ?? Profile(out process) ?? Container() ?? await MachineAsync(slow.Token);
            var keys = await (await ResolveAsync(source, process, slow.Token))
                .GetCredentialsAsync()
                .WaitAsync(slow.Token);
            return new(keys.AccessKey, keys.SecretKey, keys.Token);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // The SDK has no common type for its failures, and none of them may crash the agent.
            throw new AutoJoinException($"no AWS credentials: {DescribeReason(failure, "STS")}");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AutoJoinException("no AWS credentials: the credential source did not respond in time");
        }
    }

    /// <summary>Describes a failure of the SDK without a secret.</summary>
    /// <param name="service">The AWS service that the SDK called.</param>
    public static string DescribeReason(Exception failure, string service) =>
        failure.GetBaseException() switch
        {
            // The file has changed since the SDK first read it. The SDK quotes the line, which may have a secret.
            InvalidDataException malformed when malformed.Message.StartsWith("Line ", StringComparison.Ordinal) =>
                "a file in ~/.aws has a line that the SDK for .NET does not read; write each setting as `name = value`",
            _ when failure is AmazonServiceException { ErrorCode.Length: > 0 } rejection =>
                $"{service} responded with {rejection.ErrorCode}: {rejection.Message}",
            var cause when cause == failure => cause.Message,
            var cause => $"{failure.Message}: {cause.Message}",
        };

    private async Task<AWSCredentials> MachineAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await new AwsMetadata(tokens.Network, environment).ReadRoleAsync(cancellationToken)).ForSdk();
        }
        catch (AutoJoinException failure)
        {
            throw new AutoJoinException($"cannot read the IAM role of the instance: {failure.Message}");
        }
    }

    /// <summary>
    /// Allows only plain HTTP. The SDK accepts no handler for the service of a container, so it would decide by itself which
    /// certificates to trust.
    /// </summary>
    private static void RejectHttps(string? url)
    {
        if (url is not null && new Uri(url).Scheme != "http")
        {
            throw new AutoJoinException(
                $"{url}: cannot fetch the AWS credentials of a container from this URL. Use an http:// URL"
            );
        }
    }

    private AssumeRoleWithWebIdentityCredentials? WebIdentity() =>
        Variable("AWS_WEB_IDENTITY_TOKEN_FILE") is { } file
            ? new(HostPath.MakeAbsolute(file), Variable("AWS_ROLE_ARN"), Variable("AWS_ROLE_SESSION_NAME"))
            : null;

    /// <summary>
    /// Null if the profile has only settings, such as a region, or if none is named and there is no default one.
    /// </summary>
    /// <param name="process">The command line that supplies the keys, or null.</param>
    private AWSCredentials? Profile(out string? process)
    {
        process = null;
        var files = AwsProfiles.Load(environment);
        var name = Variable("AWS_PROFILE") ?? "default";
        if (!files.TryGetProfile(name, out var profile))
        {
            return name == "default" ? null : throw new AutoJoinException($"there is no profile \"{name}\"");
        }

        if (profile.Options is { SsoAccountId: not null } or { LoginSession: not null })
        {
            // The SDK needs additional packages for these profiles.
            throw new AutoJoinException("profiles that sign in with a browser are not supported");
        }

        // An incomplete profile is an error, because continuing would use the instance's role instead.
        if (profile.CanCreateAWSCredentials)
        {
            process = files.FindProcess(profile);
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
    /// Assumes the roles that a source names, so that the SDK needs no STS client of its own. The SDK has already
    /// rejected cycles.
    /// </summary>
    private async Task<AWSCredentials> ResolveAsync(
        AWSCredentials source,
        string? process,
        CancellationToken cancellationToken
    )
    {
        switch (source)
        {
            case AssumeRoleWithWebIdentityCredentials identity:
                return await tokens.AssumeAsync(identity, cancellationToken);
            case AssumeRoleAWSCredentials role:
                var caller = await ResolveAsync(role.SourceCredentials, process, cancellationToken);
                return await tokens.AssumeAsync(role, caller, cancellationToken);
            case BasicAWSCredentials when (await source.GetCredentialsAsync()).AccessKey == AwsProfiles.InstanceRole:
                return await MachineAsync(cancellationToken);
            case ProcessAWSCredentials when process is not null:
                return await AwsCredentialProcess.RunAsync(process, cancellationToken);
            case GenericContainerCredentials:
                RejectHttps(Variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"));
                return source;
            default:
                return source;
        }
    }

    private string? Variable(string name) => environment(name) is { Length: > 0 } value ? value : null;
}
