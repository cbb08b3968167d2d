using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Snapshots;

/// <summary>The flags with which a snapshot agent gets its ACL token from an auth method.</summary>
internal sealed class SnapshotAgentLogin(GoFlagSet flags)
{
    private readonly GoFlag<string> _method = flags.AddString(
        "login-auth-method",
        "",
        "The auth method from which the command gets its ACL token. The command deletes the token when it exits."
    );
    private readonly GoFlag<string> _bearer = flags.AddString(
        "login-bearer-token",
        "",
        "The credential for the auth method. Prefer -login-bearer-token-file, because other users can see flags."
    );
    private readonly GoFlag<string> _bearerFile = flags.AddString(
        "login-bearer-token-file",
        "",
        "The file with the credential for the auth method."
    );
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta = flags.AddMap(
        "login-meta",
        "A key=value pair to add to the description of the token. May be repeated."
    );

    /// <summary>The error for an incomplete set of flags, or null.</summary>
    public string? Fault =>
        (_method.Value, _bearer.Value, _bearerFile.Value)
            is
                ("", "", "")
                or
                (not "", not "", "")
                or
                (not "", "", not "")
            ? null
            : "a login needs an auth method, and either a bearer token or a bearer token file";

    /// <summary>Returns the new token, or null if the flags ask for no login.</summary>
    /// <param name="retries">
    /// Whether every failure is retried. In a new cluster, the server or the auth method may not exist yet.
    /// </param>
    /// <exception cref="ApiException">The file cannot be read, or the login has failed.</exception>
    public async Task<AclToken?> LoginAsync(
        ApiClient client,
        bool retries,
        CommandContext context,
        CancellationToken cancellationToken
    )
    {
        if (_method.Value.Length == 0)
        {
            return null;
        }

        for (var failures = 1; ; failures++)
        {
            try
            {
                return await LoginOnceAsync(client, cancellationToken);
            }
            catch (ApiException failure) when (retries)
            {
                context.Error.Log($"Warning: The login failed, and will be retried: {failure.Message}");
                await Task.Delay(SnapshotAgent.Retries.After(failures), context.Clock, cancellationToken);
            }
        }
    }

    private async Task<AclToken> LoginOnceAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var login = new AclLoginParameters
        {
            AuthMethod = _method.Value,
            BearerToken = _bearer.Value.Length > 0 ? _bearer.Value : await ReadBearerAsync(cancellationToken),
            Meta = _meta.Value,
        };
        return await client.Login.LoginAsync(login, cancellationToken);
    }

    private async Task<string> ReadBearerAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await HostFile.ReadAllTextAsync(_bearerFile.Value, cancellationToken)).Trim();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(FileFailure.Opening(_bearerFile.Value, failure), failure);
        }
    }
}
