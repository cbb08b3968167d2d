using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Login;

/// <summary>Gets a token from an auth method and writes its secret to a file: <c>login</c>.</summary>
internal sealed class LoginCommand : ApiCommand
{
    private const string Failure = "Error logging in";

    private readonly GoFlag<string> _method;
    private readonly GoFlag<string> _type;
    private readonly GoFlag<string> _bearerFile;
    private readonly GoFlag<string> _sinkFile;
    private readonly GoFlag<string> _callbackAddress;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;
    private readonly AwsFlags _aws;

    public LoginCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _method = Flags.AddString("method", "", "The name of the auth method. Required.");
        _type = Flags.AddString("type", "", "The type of the auth method. Required for oidc, which uses a browser.");
        _bearerFile = Flags.AddString("bearer-token-file", "", "The file with the credential, such as a JWT.");
        _sinkFile = Flags.AddString(
            "token-sink-file",
            "",
            "The file to which the secret of the new token is written. Required."
        );
        _callbackAddress = Flags.AddString(
            "oidc-callback-listen-addr",
            "localhost:8550",
            "The address on which the command listens for the browser's redirect. The redirect URI is "
                + "http://ADDRESS/oidc/callback."
        );
        _meta = Flags.AddMap("meta", "A key=value pair to add to the token's description. May be repeated.");
        _aws = new AwsFlags(Flags);
    }

    protected override bool CreatesToken => true;

    protected override string Usage => "praetor login [options]";

    protected override string Description =>
        """
            Exchanges a credential from another system for a new ACL token, and writes the
            token's secret to a file. When you no longer need the token, delete it with
            "praetor logout".

                $ praetor login -method ci -bearer-token-file job.jwt -token-sink-file acl.token
            """;

    private bool IsOidc => _type.Value == "oidc";

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (Validate(arguments) is { } fault)
        {
            return Fail(context, fault);
        }

        if (IsOidc)
        {
            var request = new OidcAuthUrlParameters { AuthMethod = _method.Value, Meta = _meta.Value };
            var browser = new BrowserLogin(context, _callbackAddress.Value);
            return await LoginAsync(
                context,
                client => browser.LoginAsync(client.Login, request, cancellationToken),
                cancellationToken
            );
        }

        string bearerToken;
        try
        {
            bearerToken = _aws.IsUsed
                ? await context.CreateAwsBearerToken(_aws.Options, cancellationToken)
                : (await HostFile.ReadAllTextAsync(_bearerFile.Value, cancellationToken)).Trim();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(
                context,
                _aws.IsUsed
                    ? $"Error with aws-iam auth method: {failure.Message}"
                    : FileFailure.Opening(_bearerFile.Value, failure)
            );
        }

        var login = new AclLoginParameters
        {
            AuthMethod = _method.Value,
            BearerToken = bearerToken,
            Meta = _meta.Value,
        };
        return bearerToken.Length == 0
            ? Fail(context, $"No bearer token found in {_bearerFile.Value}")
            : await LoginAsync(context, client => client.Login.LoginAsync(login, cancellationToken), cancellationToken);
    }

    private string? Validate(IReadOnlyList<string> arguments)
    {
        if (arguments.Count > 0)
        {
            return "Should have no non-flag arguments.";
        }

        if (_method.Value.Length == 0)
        {
            return "Missing required '-method' flag";
        }

        if (_sinkFile.Value.Length == 0)
        {
            return "Missing required '-token-sink-file' flag";
        }

        if (_aws.Fault is { } fault)
        {
            return fault;
        }

        if (_aws.IsUsed && _bearerFile.Value.Length > 0)
        {
            return "Cannot use '-bearer-token-file' flag with '-aws-auto-bearer-token'";
        }

        if (!_aws.IsUsed && !IsOidc && _bearerFile.Value.Length == 0)
        {
            return "Missing required '-bearer-token-file' flag";
        }

        return null;
    }

    private Task<int> LoginAsync(
        CommandContext context,
        Func<ApiClient, Task<AclToken>> login,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            Failure,
            async client =>
            {
                var token = await login(client);
                try
                {
                    WholeFile.Write(_sinkFile.Value, token.SecretID, FileModes.Private, context.SyncFile);
                    return ExitCodes.Success;
                }
                catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
                {
                    context.Error.WriteLine(
                        $"Error writing token to file sink: {FileFailure.Opening(_sinkFile.Value, failure)}"
                    );
                    await DestroyAsync(context, client, token, cancellationToken);
                    return ExitCodes.Failure;
                }
            }
        );

    /// <summary>Without this, each retry of a script would leave one more valid token.</summary>
    private static async Task DestroyAsync(
        CommandContext context,
        ApiClient client,
        AclToken token,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await client.Login.LogoutAsync(token.SecretID, cancellationToken);
        }
        catch (ApiException failure)
        {
            context.Error.WriteFailure($"Error destroying token {token.AccessorID}: {failure.Message}");
        }
    }
}
