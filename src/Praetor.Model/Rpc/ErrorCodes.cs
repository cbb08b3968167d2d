using Praetor.Foundation;

namespace Praetor.Model.Rpc;

/// <summary>The name and the properties of each <see cref="RpcErrorCode"/>.</summary>
public static class ErrorCodes
{
    /// <summary>The HTTP header, and the gRPC trailer, that contains the name of an error's code.</summary>
    public const string Header = "X-Praetor-Error";

    private static readonly Dictionary<string, RpcErrorCode> ByName = Enum.GetValues<RpcErrorCode>()
        .ToDictionary(static code => Describe(code).Name, StringComparer.Ordinal);

    extension(RpcErrorCode code)
    {
        /// <summary>The name on the wire. Clients depend on it, so it must never change.</summary>
        public string Name => Describe(code).Name;

        public RpcErrorKind Kind => Describe(code).Kind;

        /// <summary>False if a write that failed with this code was certainly not applied.</summary>
        public bool MayHaveBeenApplied =>
            code
                is RpcErrorCode.Unknown
                    or RpcErrorCode.Internal
                    or RpcErrorCode.Interrupted
                    or RpcErrorCode.NoResponse;

        /// <summary>Whether the failure concerns one server, so that a call to another server may succeed.</summary>
        public bool IsServerFailure =>
            code
                is RpcErrorCode.NoLeader
                    or RpcErrorCode.ServerUnreachable
                    or RpcErrorCode.Interrupted
                    or RpcErrorCode.Overloaded
                    or RpcErrorCode.ServerRateLimited;
    }

    /// <summary>Returns null if the name is missing, or if only a newer release knows the name.</summary>
    public static RpcErrorCode? Find(string? name) =>
        name is not null && ByName.TryGetValue(name, out var code) ? code : null;

    private static (string Name, RpcErrorKind Kind) Describe(RpcErrorCode code) =>
        code switch
        {
            RpcErrorCode.Unknown => ("unknown", RpcErrorKind.Invalid),
            RpcErrorCode.Internal => ("internal", RpcErrorKind.Internal),
            RpcErrorCode.Invalid => ("invalid", RpcErrorKind.Invalid),
            RpcErrorCode.ReadOnlyField => ("read-only-field", RpcErrorKind.Invalid),
            RpcErrorCode.TooLarge => ("too-large", RpcErrorKind.Invalid),
            RpcErrorCode.QuotaExceeded => ("quota-exceeded", RpcErrorKind.Invalid),
            RpcErrorCode.UnknownMethod => ("unknown-method", RpcErrorKind.Invalid),
            RpcErrorCode.FeatureDisabled => ("feature-disabled", RpcErrorKind.Invalid),
            RpcErrorCode.AclDisabled => ("acl-disabled", RpcErrorKind.Invalid),
            RpcErrorCode.AclBootstrapDone => ("acl-bootstrap-done", RpcErrorKind.Invalid),
            RpcErrorCode.NotRegistered => ("not-registered", RpcErrorKind.Invalid),
            RpcErrorCode.NotFound => ("not-found", RpcErrorKind.NotFound),
            RpcErrorCode.PermissionDenied => ("permission-denied", RpcErrorKind.PermissionDenied),
            RpcErrorCode.TokenNotFound => ("token-not-found", RpcErrorKind.PermissionDenied),
            RpcErrorCode.AclObjectNotFound => ("acl-object-not-found", RpcErrorKind.PermissionDenied),
            RpcErrorCode.PeeringTokenRejected => ("peering-token-rejected", RpcErrorKind.PermissionDenied),
            RpcErrorCode.UnknownDatacenter => ("unknown-datacenter", RpcErrorKind.Unavailable),
            RpcErrorCode.Conflict => ("conflict", RpcErrorKind.Invalid),
            RpcErrorCode.NotReady => ("not-ready", RpcErrorKind.Invalid),
            RpcErrorCode.NoLeader => ("no-leader", RpcErrorKind.NoLeader),
            RpcErrorCode.ServerUnreachable => ("server-unreachable", RpcErrorKind.Unavailable),
            RpcErrorCode.Unavailable => ("unavailable", RpcErrorKind.Unavailable),
            RpcErrorCode.Interrupted => ("interrupted", RpcErrorKind.NoLeader),
            RpcErrorCode.NoResponse => ("no-response", RpcErrorKind.Unavailable),
            RpcErrorCode.Overloaded => ("overloaded", RpcErrorKind.RateLimited),
            RpcErrorCode.ServerRateLimited => ("server-rate-limited", RpcErrorKind.RateLimited),
            RpcErrorCode.LeaderRateLimited => ("leader-rate-limited", RpcErrorKind.RateLimited),
            RpcErrorCode.RateLimited => ("rate-limited", RpcErrorKind.RateLimited),
            _ => throw new InvariantException($"Unknown error code {code}."),
        };
}
