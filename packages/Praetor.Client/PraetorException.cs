using System.Net;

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
    /// The cause of the agent's error, or null if there was no response. Consul sends no code, so the client derives
    /// one from the status and from well-known texts.
    /// </summary>
    public PraetorErrorCode? ErrorCode { get; init; }

    /// <summary>
    /// Whether the same request is expected to succeed later: no agent responded, the error code is a temporary one,
    /// or the token could not be obtained. A write that failed in this way may have been applied.
    /// </summary>
    public bool IsTransient =>
        this
            is PraetorUnreachableException
                or PraetorNoLeaderException
                or PraetorDeniedException { InnerException: not (null or UnauthorizedAccessException) }
        || ErrorCode is { IsTemporary: true };

    /// <summary>
    /// Whether the same call may succeed at another agent. This includes errors with an unknown cause.
    /// </summary>
    internal bool IsOutage => this is PraetorUnreachableException || ErrorCode is { IsPermanent: false };

    /// <summary>Whether the agent itself has stated that it did not apply the write.</summary>
    internal bool IsNotApplied { get; set; }

    internal bool IsMissingObject =>
        ErrorCode == PraetorErrorCode.AclObjectNotFound
        || (
            StatusCode == HttpStatusCode.BadRequest
            && Message.StartsWith("Invalid templated policy", StringComparison.Ordinal)
        );

    internal bool IsTooManyConnections =>
        StatusCode == HttpStatusCode.TooManyRequests
        && Message.Contains("too many concurrent connections", StringComparison.Ordinal);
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

/// <summary>The token is unknown, lacks a permission, or cannot be obtained from its file or callback.</summary>
public sealed class PraetorDeniedException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);

/// <summary>
/// The agent reaches no leader; try again later. A write during which the leader changed may have been applied.
/// </summary>
public sealed class PraetorNoLeaderException(string message) : PraetorException(message);

/// <summary>A transaction was rolled back, or the keys of a lock are in use for something else.</summary>
public sealed class PraetorConflictException(string message) : PraetorException(message)
{
    /// <summary>The errors of a transaction by the position of the failed operation, counted from 0.</summary>
    public IReadOnlyDictionary<int, string> FailedOperations { get; init; } = new Dictionary<int, string>();
}

/// <summary>
/// No agent responded in time, or something else did, such as a proxy. A write may have been applied.
/// </summary>
public sealed class PraetorUnreachableException(string message, Exception? innerException = null)
    : PraetorException(message, innerException);
