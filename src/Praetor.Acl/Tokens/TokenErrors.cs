using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>The errors of token resolution, with Consul's texts.</summary>
internal static class TokenErrors
{
    public static readonly RpcError ServerSecret = RpcError.TokenNotFound with
    {
        Text =
            $"{RpcError.TokenNotFound.Text}: the server-management-token works only for calls between servers. "
            + "Use a token that `praetor acl token list` shows",
    };

    public static readonly RpcError NotBootstrapped = new(
        RpcErrorCode.TokenNotFound,
        $"ACL system must be bootstrapped before making any requests that require authorization: {WellKnownErrors.AclNotFound}"
    );

    /// <summary>
    /// For the secrets <c>allow</c>, <c>deny</c> and <c>manage</c>, which named fixed permissions in early versions of
    /// Consul.
    /// </summary>
    public static readonly RpcError Root = RpcError.Invalid("Cannot resolve root ACL");

    public static RpcError LocalIn(string datacenter) =>
        new(
            RpcErrorCode.PermissionDenied,
            $"{WellKnownErrors.PermissionDenied}: This is a local token in datacenter {GoQuote.Quote(datacenter)}"
        );

    extension(RpcError error)
    {
        public bool IsAclDisabled => error.Code == RpcErrorCode.AclDisabled;

        /// <summary>
        /// Whether no server was available, so that the down policy applies. A rate limit does not count. A client
        /// could trigger it to gain permissions or to keep a deleted token alive.
        /// </summary>
        public bool IsOutage =>
            error.Kind is not (RpcErrorKind.PermissionDenied or RpcErrorKind.RateLimited or RpcErrorKind.Internal)
            && !error.IsAclDisabled;
    }
}
