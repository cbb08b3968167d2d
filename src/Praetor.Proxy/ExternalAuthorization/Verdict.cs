using Microsoft.AspNetCore.Http;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>The decision of an authorization service, in a form that does not depend on its protocol.</summary>
internal abstract record Verdict
{
    /// <summary>The changes to the headers of the response that the client gets.</summary>
    public IReadOnlyList<HeaderEdit> ResponseHeaders { get; init; } = [];

    /// <summary>The request or connection may continue, with these changes to the request.</summary>
    public sealed record Allowed : Verdict
    {
        /// <summary>The proxy applies these changes in their order.</summary>
        public IReadOnlyList<HeaderEdit> RequestHeaders { get; init; } = [];

        /// <summary>The new path and query string; null to keep them.</summary>
        public string? Target { get; init; }
    }

    /// <summary>The client gets this response instead of the application's response.</summary>
    public sealed record Denied(int Status = StatusCodes.Status403Forbidden, ReadOnlyMemory<byte> Body = default)
        : Verdict;
}
