namespace Praetor.Model.Rpc;

/// <summary>
/// Why a request failed. <see cref="ErrorCodes"/> defines what follows from each code, and docs/reference/errors.md
/// lists the codes for users.
/// </summary>
public enum RpcErrorCode
{
    /// <summary>
    /// The agent cannot classify the error. For example, a Consul server returned a text that Praetor does not know.
    /// </summary>
    Unknown,

    /// <summary>The agent or the server failed for a reason that is not in the request.</summary>
    Internal,

    /// <summary>The request is malformed, exceeds a size limit, or contradicts the stored data.</summary>
    Invalid,

    /// <summary>The request changes the provider state of the certificate authority (CA).</summary>
    ReadOnlyField,

    /// <summary>The request or its response is too large for an agent.</summary>
    TooLarge,

    /// <summary>The cluster's state has reached its quota.</summary>
    QuotaExceeded,

    /// <summary>The server does not have the operation, because it runs Consul or an older Praetor.</summary>
    UnknownMethod,

    /// <summary>
    /// The request needs the service mesh, cluster peering or token replication, and that feature is disabled.
    /// </summary>
    FeatureDisabled,

    /// <summary>The request needs access control lists (ACLs), and they are disabled.</summary>
    AclDisabled,

    /// <summary>The ACL system has already been bootstrapped.</summary>
    AclBootstrapDone,

    /// <summary>The service or check to deregister is not in the catalog.</summary>
    NotRegistered,

    /// <summary>The object that the request names does not exist.</summary>
    NotFound,

    /// <summary>The client is not allowed to make the request.</summary>
    PermissionDenied,

    /// <summary>The request's ACL token does not exist or has expired.</summary>
    TokenNotFound,

    /// <summary>
    /// The ACL token, policy, role, auth method or binding rule that the request names does not exist.
    /// </summary>
    AclObjectNotFound,

    /// <summary>The peering token has been used or replaced.</summary>
    PeeringTokenRejected,

    /// <summary>The servers do not know the requested datacenter.</summary>
    UnknownDatacenter,

    /// <summary>Another request was changing the same object at the same time.</summary>
    Conflict,

    /// <summary>A part that the request needs is not ready. For example, the CA is still initializing.</summary>
    NotReady,

    /// <summary>The datacenter has no leader, or the leader is unreachable or not ready.</summary>
    NoLeader,

    /// <summary>The agent could not connect to a server, and did not send the request.</summary>
    ServerUnreachable,

    /// <summary>
    /// No server of the requested datacenter is available, too many writes wait for Raft, or the agent is stopping.
    /// </summary>
    Unavailable,

    /// <summary>The connection broke, the request timed out, or the leader changed during the request.</summary>
    Interrupted,

    /// <summary>
    /// An operation with its own deadline or connection, such as a snapshot restore, got no response.
    /// </summary>
    NoResponse,

    /// <summary>
    /// The agent or a server lacks the memory or the processor time for the request. A request that may keep a lock
    /// gets status 500.
    /// </summary>
    Overloaded,

    /// <summary>The request exceeds a limit of one server. Another server may accept the request.</summary>
    ServerRateLimited,

    /// <summary>The request exceeds the leader's rate limit for writes.</summary>
    LeaderRateLimited,

    /// <summary>
    /// The request exceeds a limit that no other server can avoid, such as the rate limit for signing certificates.
    /// </summary>
    RateLimited,
}
