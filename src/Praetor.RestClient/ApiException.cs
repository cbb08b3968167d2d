using System.Globalization;
using System.Net;

namespace Praetor.RestClient;

/// <summary>
/// A request to the agent has failed, or the agent has returned an error. The message is the same as in Consul's own
/// client, because scripts match on it.
/// </summary>
public sealed class ApiException : Exception
{
    /// <summary>There is no answer, or it cannot be decoded.</summary>
    public ApiException(string message, Exception? cause = null)
        : base(message, cause) { }

    private ApiException(HttpStatusCode status, string message)
        : base(message)
    {
        Status = status;
    }

    /// <summary>The HTTP status of the answer; null without an answer.</summary>
    public HttpStatusCode? Status { get; }

    /// <summary>An answer with an error status.</summary>
    /// <param name="body">The error text.</param>
    internal static ApiException Unexpected(HttpStatusCode status, string body) =>
        new(
            status,
            string.Create(CultureInfo.InvariantCulture, $"Unexpected response code: {(int)status} ({body.Trim()})")
        );
}
