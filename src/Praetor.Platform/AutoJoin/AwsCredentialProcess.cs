using System.Text.Json;
using Amazon.Runtime;
using Praetor.Processes.Children;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Runs the <c>credential_process</c> of a profile. The SDK would start the shell with .NET's defaults, which prefer a
/// file named <c>sh</c> in the working directory. The output's format is in
/// https://docs.aws.amazon.com/sdkref/latest/guide/feature-process-credentials.html.
/// </summary>
internal static class AwsCredentialProcess
{
    /// <exception cref="AutoJoinException">The program has failed, or has printed no keys.</exception>
    public static async Task<AWSCredentials> RunAsync(string line, CancellationToken cancellationToken)
    {
        var command = ChildCommand.Create([line], usesShell: true, ChildCommand.PosixShell);
        using var child = ChildProcess.Start(command with { SharesInput = true, Output = ChildOutput.Separate });
        var output = ChildText.Open(child.Output).ReadToEndAsync(cancellationToken);
        var error = ChildText.Open(child.Error).ReadToEndAsync(cancellationToken);
        await child.CompleteAsync(output, error, child.RunAsync(input: default, cancellationToken));
        if (child.Failure is { } failure)
        {
            throw new AutoJoinException($"credential_process: {failure}: {CloudApi.Beginning((await error).Trim())}");
        }

        return Parse(await output)
            ?? throw new AutoJoinException(
                "credential_process must print JSON with Version 1, AccessKeyId and SecretAccessKey"
            );
    }

    private static AWSCredentials? Parse(string output)
    {
        JsonElement keys;
        try
        {
            keys = JsonElement.Parse(output);
        }
        catch (JsonException)
        {
            // The caller reports the failure. The parser's own message could quote a secret.
            return null;
        }

        var id = keys.TextAt("AccessKeyId");
        var secret = keys.TextAt("SecretAccessKey");
        if (keys.At("Version").ToString() != "1" || id.Length == 0 || secret.Length == 0)
        {
            return null;
        }

        return keys.TextAt("SessionToken") is { Length: > 0 } token
            ? new SessionAWSCredentials(id, secret, token)
            : new BasicAWSCredentials(id, secret);
    }
}
