namespace Praetor.Model.Rpc;

/// <summary>Why a server refused or failed a request, with Consul's text.</summary>
/// <param name="Kind">What the caller can do about it.</param>
/// <param name="Text">The text; clients match on it.</param>
public sealed record RpcError(RpcErrorKind Kind, string Text)
{
    /// <summary>No leader is known: nothing was done, and the request may be sent again.</summary>
    public static RpcError NoLeader { get; } = new(RpcErrorKind.NoLeader, WellKnownErrors.NoLeader);

    /// <summary>The caller's token does not allow the request.</summary>
    public static RpcError PermissionDenied { get; } =
        new(RpcErrorKind.PermissionDenied, WellKnownErrors.PermissionDenied);

    /// <summary>No prepared query has the ID or name.</summary>
    public static RpcError QueryNotFound { get; } = new(RpcErrorKind.NotFound, WellKnownErrors.QueryNotFound);

    /// <summary>Whether the reply does not fit the memory of a server on its way.</summary>
    public bool IsReplyTooLong => Text.EndsWith(WellKnownErrors.ReplyTooLong, StringComparison.Ordinal);

    /// <summary>Whether the server lacks the method, as those of Consul lack Praetor's own.</summary>
    public bool IsUnknownMethod => Text.Contains("rpc: can't find ", StringComparison.Ordinal);

    /// <summary>The request cannot be carried out as it is.</summary>
    public static RpcError Invalid(string text) => new(RpcErrorKind.Invalid, text);

    /// <summary>The error that another server answered with: on the wire there is only its text.</summary>
    public static RpcError Of(string text)
    {
        // A server that forwarded the call puts this before the text, once for each server on the way.
        var plain = text;
        while (plain.StartsWith(WellKnownErrors.CallPrefix, StringComparison.Ordinal))
        {
            plain = plain[WellKnownErrors.CallPrefix.Length..];
        }

        return new RpcError(KindOf(plain), text);
    }

    private static RpcErrorKind KindOf(string text) =>
        text switch
        {
            WellKnownErrors.IntentionNotFound => RpcErrorKind.NotFound,
            WellKnownErrors.NoLeader => RpcErrorKind.NoLeader,
            WellKnownErrors.NoDatacenterPath or WellKnownErrors.DatacenterUnreachable => RpcErrorKind.Unavailable,
            WellKnownErrors.QueryNotFound => RpcErrorKind.NotFound,
            WellKnownErrors.RateLimited or WellKnownErrors.LeaderRateLimited or WellKnownErrors.SigningRateLimited =>
                RpcErrorKind.RateLimited,
            _ when OverloadErrors.IsRetryable(text) => RpcErrorKind.RateLimited,
            _ when text.StartsWith(WellKnownErrors.PermissionDenied, StringComparison.Ordinal) =>
                RpcErrorKind.PermissionDenied,
            _ when text.Contains(WellKnownErrors.AclNotFound, StringComparison.Ordinal) =>
                RpcErrorKind.PermissionDenied,
            _ => RpcErrorKind.Invalid,
        };

    public override string ToString() => Text;
}

/// <summary>The kinds of errors that callers treat differently.</summary>
public enum RpcErrorKind
{
    /// <summary>The request makes no sense, or a rule of the store forbids it.</summary>
    Invalid,

    /// <summary>What the request names does not exist.</summary>
    NotFound,

    /// <summary>The token does not allow the request, or is unknown.</summary>
    PermissionDenied,

    /// <summary>
    /// No leader is known, or the leadership was lost before the write was committed. A later try may succeed.
    /// </summary>
    NoLeader,

    /// <summary>No server can be reached, or no server of the requested datacenter.</summary>
    Unavailable,

    /// <summary>A rate limit is exceeded. A later try may succeed.</summary>
    RateLimited,

    /// <summary>The server failed, and not because of the request.</summary>
    Internal,
}
