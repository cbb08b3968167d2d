using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>Why a token is not resolved, with Consul's texts.</summary>
internal static class TokenErrors
{
    public static readonly RpcError NotBootstrapped = new(
        RpcErrorCode.TokenNotFound,
        $"ACL system must be bootstrapped before making any requests that require authorization: {WellKnownErrors.AclNotFound}"
    );

    /// <summary>
    /// For the secrets <c>allow</c>, <c>deny</c> and <c>manage</c>, which named fixed rights in early versions of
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
        /// Whether no server could answer, so that the down policy applies. A rate limit is no outage: a client can
        /// cause it, and would gain rights or keep a deleted token alive by sending many requests.
        /// </summary>
        public bool IsOutage =>
            error.Kind is not (RpcErrorKind.PermissionDenied or RpcErrorKind.RateLimited or RpcErrorKind.Internal)
            && !error.IsAclDisabled;
    }
}
