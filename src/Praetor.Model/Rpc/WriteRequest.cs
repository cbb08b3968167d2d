namespace Praetor.Model.Rpc;

/// <summary>The fields that all write requests share.</summary>
public abstract record WriteRequest : IServerRequest
{
    /// <summary>
    /// The secret ID of the client's ACL token. An HTTP client usually sends the token in a header instead.
    /// </summary>
    public string Token { get; init; } = "";
}
