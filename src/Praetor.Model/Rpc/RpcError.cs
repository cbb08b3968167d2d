namespace Praetor.Model.Rpc;

/// <summary>Why a request was rejected or has failed.</summary>
/// <param name="Code">What went wrong, and whether a write may have been applied.</param>
/// <param name="Text">
/// Consul's text, which Consul's clients match on. It can contain a client's input, and only
/// <see cref="ErrorTextClassifier"/> may interpret it. Its prefix shows whether a server has forwarded the error.
/// </param>
public sealed record RpcError(RpcErrorCode Code, string Text)
{
    /// <summary>No leader is known: nothing was done, and the request may be sent again.</summary>
    public static RpcError NoLeader { get; } = new(RpcErrorCode.NoLeader, WellKnownErrors.NoLeader);

    /// <summary>The caller's token does not allow the request.</summary>
    public static RpcError PermissionDenied { get; } =
        new(RpcErrorCode.PermissionDenied, WellKnownErrors.PermissionDenied);

    /// <summary>No prepared query has the ID or name.</summary>
    public static RpcError QueryNotFound { get; } = new(RpcErrorCode.NotFound, WellKnownErrors.QueryNotFound);

    public static RpcError IntentionNotFound { get; } = new(RpcErrorCode.NotFound, WellKnownErrors.IntentionNotFound);

    public static RpcError TokenNotFound { get; } = new(RpcErrorCode.TokenNotFound, WellKnownErrors.AclNotFound);

    public static RpcError MeshDisabled { get; } = new(RpcErrorCode.FeatureDisabled, WellKnownErrors.MeshDisabled);

    public static RpcError CANotInitialized { get; } = new(RpcErrorCode.NotReady, WellKnownErrors.CANotInitialized);

    public static RpcError RaftStopped { get; } = new(RpcErrorCode.Interrupted, "raft is already shutdown");

    public RpcErrorKind Kind => Code.Kind;

    /// <summary>Whether the request or its reply does not fit the memory of a server on its way.</summary>
    public bool IsTooLarge => Code == RpcErrorCode.TooLarge;

    /// <summary>
    /// Whether the server lacks the method. For example, Consul's servers lack the methods that Praetor adds.
    /// </summary>
    public bool IsUnknownMethod => Code == RpcErrorCode.UnknownMethod;

    /// <summary>
    /// The text for a person. A server that lacks a method only names the method, so the remedy is added.
    /// </summary>
    public string TextWithAdvice =>
        IsUnknownMethod && ErrorTextClassifier.ClassifyReply(Text) == RpcErrorCode.UnknownMethod
            ? $"{Text}. The request has reached a server that runs Consul or an older Praetor. "
                + "Make an up-to-date Praetor server the leader, and send the request to that server's HTTP address"
            : Text;

    /// <summary>Whether the request's own ACL token, or the ACL object that the request names, is missing.</summary>
    public bool IsAclNotFound => Code is RpcErrorCode.TokenNotFound or RpcErrorCode.AclObjectNotFound;

    /// <summary>
    /// Whether the called server itself has failed. An error that the server has only forwarded does not count, because
    /// any other server would forward the request to the same place.
    /// </summary>
    public bool IsFailureOfCalledServer => Code.IsServerFailure && !ErrorTextClassifier.IsForwarded(Text);

    /// <summary>The text for gRPC, where Consul does not mark forwarded errors.</summary>
    public string OriginalText => ErrorTextClassifier.RemoveCallPrefixes(Text);

    /// <summary>The request cannot be carried out as it is. Nothing was written, and a retry does not help.</summary>
    public static RpcError Invalid(string text) => new(RpcErrorCode.Invalid, text);

    /// <summary>Returns <see cref="PermissionDenied"/> with a reason after Consul's text.</summary>
    public static RpcError Denied(string reason) =>
        new(RpcErrorCode.PermissionDenied, $"{WellKnownErrors.PermissionDenied}: {reason}");

    /// <summary>Returns the error that another server has sent.</summary>
    /// <param name="text">The text, which determines the code only if the server has sent no known code.</param>
    /// <param name="codeName">Null or empty if the server runs Consul.</param>
    public static RpcError FromReply(string text, string? codeName = null) =>
        new(ErrorCodes.Find(codeName) ?? ErrorTextClassifier.ClassifyReply(text), text);

    /// <summary>Returns the error for a command, or for an operation of a transaction, that was rejected.</summary>
    public static RpcError FromRejection(string text) => new(ErrorTextClassifier.ClassifyRejection(text), text);

    /// <summary>Whether sending the call again may help, and cannot apply a write twice.</summary>
    public bool AllowsResend(RpcMethod method) =>
        IsFailureOfCalledServer && (method.IsRead || !Code.MayHaveBeenApplied);

    /// <summary>Marks the error as one that another server has returned, as Consul does.</summary>
    public RpcError ToForwarded() => this with { Text = WellKnownErrors.CallPrefix + Text };

    public override string ToString() => Text;
}

/// <summary>
/// A group of error codes that most callers treat alike, for example with the same status or log level. The group does
/// not say whether a write was applied. Use <see cref="RpcError.AllowsResend"/> before you send a write again.
/// </summary>
public enum RpcErrorKind
{
    /// <summary>A server has returned an error of no other group. For example, the request is invalid.</summary>
    Other,

    /// <summary>What the request names does not exist.</summary>
    NotFound,

    /// <summary>The token does not allow the request, or is unknown.</summary>
    PermissionDenied,

    /// <summary>No leader is known, or the call was interrupted. A write may have been applied.</summary>
    LeaderUnavailable,

    /// <summary>No server can be reached, or no server of the requested datacenter.</summary>
    Unavailable,

    /// <summary>A rate limit is exceeded. A later try may succeed.</summary>
    RateLimited,

    /// <summary>The server failed, and not because of the request.</summary>
    Internal,
}
