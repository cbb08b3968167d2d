namespace Praetor.Foundation.Network;

/// <summary>Sends HTTP requests to services outside of the cluster, such as identity providers.</summary>
public interface IWebClient
{
    /// <summary>
    /// Sends a request once and reads the whole response, whatever its status. The duration and the response size are
    /// limited. Redirects are followed only for a GET without headers, so credentials reach only the given URL.
    /// </summary>
    /// <exception cref="IOException">No response arrived within the limits.</exception>
    Task<WebReply> SendAsync(WebCall request, CancellationToken cancellationToken);
}

/// <summary>A request, with the rules for its TLS connection.</summary>
public sealed record WebCall(Uri Url)
{
    /// <summary>If null, the method is POST for a request with a body, and otherwise GET.</summary>
    public string? Method { get; init; }

    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    public string? Body { get; init; }

    /// <summary>The only CA certificates to trust, in PEM. If empty, the host's trust store is used.</summary>
    public string CACertificates { get; init; } = "";

    /// <summary>Whether the server's certificate is not verified, where the operator has asked for that.</summary>
    public bool TrustsAnyServer { get; init; }

    /// <summary>
    /// The name that the server's certificate must have, which is also sent as its host; empty for the host of the URL.
    /// </summary>
    public string ServerName { get; init; } = "";

    /// <summary>The client certificate and its key in PEM, or null.</summary>
    public (string Chain, string Key)? Certificate { get; init; }
}

/// <summary>The status code and the complete body of an HTTP response.</summary>
public sealed record WebReply(int Status, byte[] Body)
{
    public bool IsSuccess => Status is >= 200 and < 300;

    public bool IsTemporaryFailure => Status is 429 or >= 500;
}
