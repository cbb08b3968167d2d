using System.Net;

namespace Praetor.Client;

/// <summary>
/// A call failed. If the agent answered, the message is its text. The derived types are the failures that a caller can
/// handle.
/// </summary>
public class PraetorException(string message, Exception? innerException = null) : Exception(message, innerException)
{
    /// <summary>The status of the agent's refusal; null if there was none.</summary>
    public HttpStatusCode? StatusCode { get; init; }

    /// <summary>Whether the same call may succeed later.</summary>
    internal bool IsTransient => IsOutage || this is PraetorDeniedException { InnerException: IOException };

    /// <summary>Whether the same call may succeed at another agent.</summary>
    internal bool IsOutage =>
        this is PraetorUnreachableException
        || StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;

    internal static PraetorException Of(HttpStatusCode status, string text)
    {
        return (int)status switch
        {
            403 => new PraetorDeniedException(text) { StatusCode = status },
            // A transaction reports a denied operation as it reports any other that failed.
            409 when Says("\"Permission denied") => new PraetorDeniedException(text) { StatusCode = status },
            409 => new PraetorConflictException(text) { StatusCode = status },
            >= 500 when Says("No cluster leader") || Says("No known Consul servers") || Says("leadership lost") =>
                new PraetorNoLeaderException(text) { StatusCode = status },
            _ => new PraetorException(text.Length > 0 ? text : $"The agent answered with status {(int)status}.")
            {
                StatusCode = status,
            },
        };

        bool Says(string part) => text.Contains(part, StringComparison.Ordinal);
    }
}

/// <summary>The token is unknown, lacks a right, or cannot be read from its file.</summary>
public sealed class PraetorDeniedException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);

/// <summary>
/// The agent reaches no leader; try again later. A write during which the leader changed may have been applied.
/// </summary>
public sealed class PraetorNoLeaderException(string message) : PraetorException(message);

/// <summary>A transaction was rolled back, or the keys of a lock are in use for something else.</summary>
public sealed class PraetorConflictException(string message) : PraetorException(message);

/// <summary>No agent answered in time, or something else did, such as a proxy. A write may have been applied.</summary>
public sealed class PraetorUnreachableException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);
