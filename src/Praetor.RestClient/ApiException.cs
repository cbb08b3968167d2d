using System.Globalization;
using System.Net;

namespace Praetor.RestClient;

/// <summary>
/// A request to the agent has failed, or the agent has returned an error. The message is the same as in Consul's own
/// client, because scripts match on it.
/// </summary>
public sealed class ApiException : Exception
{
    /// <summary>Reports a missing or undecodable response.</summary>
    public ApiException(string message, Exception? cause = null)
        : base(message, cause) { }

    private ApiException(HttpStatusCode status, string message)
        : base(message)
    {
        Status = status;
    }

    /// <summary>The HTTP status of an error response, and otherwise null.</summary>
    public HttpStatusCode? Status { get; }

    /// <summary>
    /// Creates the exception for a KV read whose response has status 404 and no index. An agent also sends an index for
    /// a missing key, so this response says nothing about the KV store.
    /// </summary>
    public static ApiException NotFromAgent() =>
        Unexpected(
            HttpStatusCode.NotFound,
            "the response has no X-Consul-Index header. Check the agent's address, and the routes of a reverse proxy"
        );

    /// <summary>Creates the exception for a response with an error status.</summary>
    /// <param name="body">The error text.</param>
    internal static ApiException Unexpected(HttpStatusCode status, string body) =>
        new(
            status,
            string.Create(CultureInfo.InvariantCulture, $"Unexpected response code: {(int)status} ({body.Trim()})")
        );
}
