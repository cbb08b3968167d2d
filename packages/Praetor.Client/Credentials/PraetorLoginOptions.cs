namespace Praetor.Client;

/// <summary>How the client obtains and renews its ACL token with an auth method.</summary>
public sealed class PraetorLoginOptions
{
    /// <summary>The name of the auth method. Null means that the client does not log in.</summary>
    public string? AuthMethod { get; set; }

    /// <summary>A file with the proof of identity, such as a JSON Web Token. It is read for each login.</summary>
    public string? BearerTokenFile { get; set; }

    /// <summary>Returns the proof of identity for each login. It takes precedence over the file.</summary>
    public Func<CancellationToken, ValueTask<string>>? BearerTokenProvider { get; set; }

    /// <summary>Metadata that the servers add to the description of each token.</summary>
    public IDictionary<string, string> Meta { get; } = new Dictionary<string, string>();

    internal LoginToken? CreateSource() =>
        this switch
        {
            { AuthMethod: null } => null,
            { BearerTokenProvider: { } callback } => new(AuthMethod, ExternalToken.FromCallback(callback), new(Meta)),
            { BearerTokenFile: { } file } => new(AuthMethod, ExternalToken.FromFile(file), new(Meta)),
            _ => throw new ArgumentException(
                $"The login with {AuthMethod} needs BearerTokenFile or BearerTokenProvider."
            ),
        };
}
