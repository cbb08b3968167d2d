namespace Praetor.Client;

/// <summary>Supplies the ACL token for each request. This class itself supplies a fixed token.</summary>
/// <param name="key">Equal for two sources that always have the same token. For a fixed token, it is the token.</param>
internal class TokenSource(string? key)
{
    public string? Key => key;

    public static TokenSource Create(string? token, string? file) =>
        string.IsNullOrEmpty(file) ? new TokenSource(token) : ExternalToken.FromFile(file);

    public virtual Task<string?> GetAsync(ApiTransport transport, CancellationToken cancellationToken) =>
        Task.FromResult(key);

    /// <summary>Notes that an agent does not know the token.</summary>
    public virtual void Reject(string? token) { }
}
