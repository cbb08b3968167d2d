using Praetor.Model.Acl;

namespace Praetor.Model.Rpc;

/// <summary>
/// Finds the code of an error that has only a text. No other file may match on the text of an RPC error.
/// </summary>
internal static class ErrorTextClassifier
{
    private static readonly char[] Quotes = ['"', '\''];

    public static bool IsForwarded(string text) => Starts(text, WellKnownErrors.CallPrefix);

    /// <summary>Each server that forwards a call adds one prefix.</summary>
    public static string RemoveCallPrefixes(string text)
    {
        while (IsForwarded(text))
        {
            text = text[WellKnownErrors.CallPrefix.Length..];
        }

        return text;
    }

    /// <summary>
    /// Classifies the reply of a server that sends no codes. A code that lets a write be sent again must match from the
    /// start of the text, so that a client's input inside another error cannot produce that code.
    /// </summary>
    public static RpcErrorCode ClassifyReply(string reply) =>
        RemoveCallPrefixes(reply) switch
        {
            WellKnownErrors.NoLeader => RpcErrorCode.NoLeader,
            WellKnownErrors.LeadershipLost or WellKnownErrors.ApplyPrefix + WellKnownErrors.LeadershipLost =>
                RpcErrorCode.Interrupted,
            WellKnownErrors.DatacenterUnreachable => RpcErrorCode.Unavailable,
            WellKnownErrors.CANotInitialized
            or WellKnownErrors.NotReadyForConsistentReads
            or WellKnownErrors.LeaderNotTracked => RpcErrorCode.NotReady,
            WellKnownErrors.IntentionNotFound or WellKnownErrors.QueryNotFound => RpcErrorCode.NotFound,
            WellKnownErrors.MeshDisabled or WellKnownErrors.LoginNeedsReplication => RpcErrorCode.FeatureDisabled,
            WellKnownErrors.RateLimited => RpcErrorCode.ServerRateLimited,
            WellKnownErrors.LeaderRateLimited => RpcErrorCode.LeaderRateLimited,
            WellKnownErrors.SigningRateLimited or WellKnownErrors.CallsRateLimited => RpcErrorCode.RateLimited,
            WellKnownErrors.ReplyTooLong => RpcErrorCode.TooLarge,
            var text => ClassifyByPart(text),
        };

    /// <summary>
    /// Classifies the text with which the state machine or a transaction has rejected a write. Such a write was
    /// certainly not applied.
    /// </summary>
    public static RpcErrorCode ClassifyRejection(string text) =>
        text switch
        {
            AclErrors.TokenConflict => RpcErrorCode.Conflict,
            _ when Starts(text, AclErrors.BootstrapDone) => RpcErrorCode.AclBootstrapDone,
            _ when Starts(text, WellKnownErrors.PermissionDenied) => RpcErrorCode.PermissionDenied,
            _ => RpcErrorCode.Invalid,
        };

    private static RpcErrorCode ClassifyByPart(string text) =>
        text switch
        {
            _ when Starts(text, OverloadErrors.Prefix) => RpcErrorCode.Overloaded,
            _ when Starts(text, "rpc: ") => RpcErrorCode.UnknownMethod,
            _ when Starts(text, AclErrors.MissingPrefix) || Ends(text, AclErrors.MissingSuffix) =>
                RpcErrorCode.AclObjectNotFound,
            _ when Ends(text, WellKnownErrors.AclNotFound) => RpcErrorCode.TokenNotFound,
            _ when Starts(text, WellKnownErrors.PermissionDenied) => RpcErrorCode.PermissionDenied,
            _ when Ends(text, WellKnownErrors.AclDisabled) => RpcErrorCode.AclDisabled,
            _ when Ends(text, WellKnownErrors.CAStateReadOnly) => RpcErrorCode.ReadOnlyField,
            _ when Mentions(text, WellKnownErrors.AclNotFound) => RpcErrorCode.PermissionDenied,
            _ when Mentions(text, AclErrors.BootstrapDone) => RpcErrorCode.AclBootstrapDone,
            _ when Mentions(text, WellKnownErrors.NoDatacenterPath) => RpcErrorCode.UnknownDatacenter,
            _ when Mentions(text, WellKnownErrors.PeeringDisabled) => RpcErrorCode.FeatureDisabled,
            _ when Mentions(text, WellKnownErrors.UnknownServiceId) => RpcErrorCode.NotRegistered,
            _ when Mentions(text, WellKnownErrors.UnknownCheckId) => RpcErrorCode.NotRegistered,
            _ => RpcErrorCode.Unknown,
        };

    private static bool Starts(string text, string part) => text.StartsWith(part, StringComparison.Ordinal);

    private static bool Ends(string text, string part) => text.EndsWith(part, StringComparison.Ordinal);

    /// <summary>Searches only up to the first quotation mark, because Consul quotes a client's input.</summary>
    private static bool Mentions(string text, string part) =>
        text.Split(Quotes, 2)[0].Contains(part, StringComparison.Ordinal);
}
