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
        public bool MayHaveBeenApplied => Describe(code).MayHaveBeenApplied;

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

    private static (string Name, RpcErrorKind Kind, bool MayHaveBeenApplied) Describe(RpcErrorCode code) =>
        code switch
        {
            RpcErrorCode.Unknown => ("unknown", RpcErrorKind.Other, true),
            RpcErrorCode.Internal => ("internal", RpcErrorKind.Internal, true),
            RpcErrorCode.Invalid => ("invalid", RpcErrorKind.Other, false),
            RpcErrorCode.ReadOnlyField => ("read-only-field", RpcErrorKind.Other, false),
            RpcErrorCode.TooLarge => ("too-large", RpcErrorKind.Other, false),
            RpcErrorCode.QuotaExceeded => ("quota-exceeded", RpcErrorKind.Other, false),
            RpcErrorCode.UnknownMethod => ("unknown-method", RpcErrorKind.Other, false),
            RpcErrorCode.FeatureDisabled => ("feature-disabled", RpcErrorKind.Other, false),
            RpcErrorCode.AclDisabled => ("acl-disabled", RpcErrorKind.Other, false),
            RpcErrorCode.AclBootstrapDone => ("acl-bootstrap-done", RpcErrorKind.Other, false),
            RpcErrorCode.NotRegistered => ("not-registered", RpcErrorKind.Other, false),
            RpcErrorCode.NotFound => ("not-found", RpcErrorKind.NotFound, false),
            RpcErrorCode.PermissionDenied => ("permission-denied", RpcErrorKind.PermissionDenied, false),
            RpcErrorCode.TokenNotFound => ("token-not-found", RpcErrorKind.PermissionDenied, false),
            RpcErrorCode.AclObjectNotFound => ("acl-object-not-found", RpcErrorKind.PermissionDenied, false),
            RpcErrorCode.PeeringTokenRejected => ("peering-token-rejected", RpcErrorKind.PermissionDenied, true),
            RpcErrorCode.UnknownDatacenter => ("unknown-datacenter", RpcErrorKind.Unavailable, false),
            RpcErrorCode.Conflict => ("conflict", RpcErrorKind.Other, false),
            RpcErrorCode.NotReady => ("not-ready", RpcErrorKind.Other, false),
            RpcErrorCode.NoLeader => ("no-leader", RpcErrorKind.LeaderUnavailable, false),
            RpcErrorCode.ServerUnreachable => ("server-unreachable", RpcErrorKind.Unavailable, false),
            RpcErrorCode.Unavailable => ("unavailable", RpcErrorKind.Unavailable, false),
            RpcErrorCode.Interrupted => ("interrupted", RpcErrorKind.LeaderUnavailable, true),
            RpcErrorCode.NoResponse => ("no-response", RpcErrorKind.Unavailable, true),
            RpcErrorCode.Overloaded => ("overloaded", RpcErrorKind.RateLimited, false),
            RpcErrorCode.ServerRateLimited => ("server-rate-limited", RpcErrorKind.RateLimited, false),
            RpcErrorCode.LeaderRateLimited => ("leader-rate-limited", RpcErrorKind.RateLimited, false),
            RpcErrorCode.RateLimited => ("rate-limited", RpcErrorKind.RateLimited, false),
            _ => throw new InvariantException($"Unknown error code {code}."),
        };
}
