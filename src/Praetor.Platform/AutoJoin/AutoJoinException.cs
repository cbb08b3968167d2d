using System.Net;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Cloud auto-join has failed, because the entry is invalid or the provider returned an error or no response.
/// </summary>
public sealed class AutoJoinException(string message, Exception? cause = null) : IOException(message, cause)
{
    /// <summary>The status of an error response, and otherwise null.</summary>
    internal HttpStatusCode? Status { get; init; }
}
