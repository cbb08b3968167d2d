namespace Praetor.Model.Rpc;

/// <summary>What every write carries.</summary>
public abstract record WriteRequest : IServerRequest
{
    /// <summary>
    /// The secret ID of the client's ACL token. An HTTP client usually sends the token in a header instead.
    /// </summary>
    public string Token { get; init; } = "";
}
