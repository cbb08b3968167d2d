using System.Net;
using System.Text.Json;

namespace Praetor.Client;

/// <summary>
/// A call failed. If the agent responded, the message is its text. The derived types are the failures that a caller can
/// handle.
/// </summary>
public class PraetorException(string message, Exception? innerException = null) : Exception(message, innerException)
{
    /// <summary>The status of the agent's error response, or null if there was no response.</summary>
    public HttpStatusCode? StatusCode { get; init; }

    /// <summary>
    /// Whether the same request may succeed later: no agent responded, the status was 429 or 5xx, or the token file
    /// is missing or empty. A write that failed in this way may have been applied.
    /// </summary>
    public bool IsTransient => IsOutage || this is PraetorDeniedException { InnerException: IOException };

    /// <summary>Whether the same call may succeed at another agent.</summary>
    internal bool IsOutage =>
        this is PraetorUnreachableException
        || StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;

    internal bool IsTooManyConnections =>
        StatusCode == HttpStatusCode.TooManyRequests
        && Message.Contains("too many concurrent connections", StringComparison.Ordinal);

    internal static PraetorException Of(HttpStatusCode status, string text)
    {
        return (int)status switch
        {
            403 => new PraetorDeniedException(text) { StatusCode = status },
            // A transaction reports a denied operation as it reports any other that failed.
            409 when Says("\"Permission denied") => new PraetorDeniedException(DescribeRollback(text))
            {
                StatusCode = status,
            },
            409 => new PraetorConflictException(DescribeRollback(text)) { StatusCode = status },
            >= 500 when Says("No cluster leader") || Says("No known Consul servers") || Says("leadership lost") =>
                new PraetorNoLeaderException(text) { StatusCode = status },
            _ => new PraetorException(text.Length > 0 ? text : $"The agent responded with status {(int)status}.")
            {
                StatusCode = status,
            },
        };

        bool Says(string part) => text.Contains(part, StringComparison.Ordinal);
    }

    /// <summary>Turns the JSON errors of a transaction into sentences. Any other text stays unchanged.</summary>
    private static string DescribeRollback(string text)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            var errors = json
                .RootElement.GetProperty("Errors")
                .EnumerateArray()
                .Select(it => $"Operation {it.GetProperty("OpIndex")} failed: {it.GetProperty("What")}.");
            return $"The transaction was rolled back. {string.Join(' ', errors)}";
        }
        catch (Exception other) when (other is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return text;
        }
    }
}

/// <summary>
/// A new watch, lock or blocking query needs a connection, and none is left. Existing watches and locks are not
/// affected. See <see cref="PraetorClientOptions.ConnectionLimit"/>.
/// </summary>
public sealed class PraetorConnectionLimitException(string message, Exception? innerException = null)
    : PraetorException(message, innerException)
{
    internal const string Advice =
        "Watch a prefix instead of many keys, or hold fewer locks. To allow more, raise both the agent's "
        + "limits.http_max_conns_per_client and the client's ConnectionLimit.";
}

/// <summary>The token is unknown, lacks a permission, or cannot be read from its file.</summary>
public sealed class PraetorDeniedException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);

/// <summary>
/// The agent reaches no leader; try again later. A write during which the leader changed may have been applied.
/// </summary>
public sealed class PraetorNoLeaderException(string message) : PraetorException(message);

/// <summary>A transaction was rolled back, or the keys of a lock are in use for something else.</summary>
public sealed class PraetorConflictException(string message) : PraetorException(message);

/// <summary>No agent responded in time, or something else did, such as a proxy. A write may have been applied.</summary>
public sealed class PraetorUnreachableException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);
