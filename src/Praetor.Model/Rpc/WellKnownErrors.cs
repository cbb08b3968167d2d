namespace Praetor.Model.Rpc;

/// <summary>Texts that clients of Consul match on; none may change.</summary>
public static class WellKnownErrors
{
    /// <summary>The cluster has no leader at the moment.</summary>
    public const string NoLeader = "No cluster leader";

    /// <summary>The leader changed during a write, which may have been applied.</summary>
    public const string LeadershipLost = "leadership lost while committing log";

    /// <summary>The datacenter asked for is unknown.</summary>
    public const string NoDatacenterPath = "No path to datacenter";

    /// <summary>The datacenter asked for is known, but none of its servers can be reached.</summary>
    public const string DatacenterUnreachable = "Remote DC has no server currently reachable";

    /// <summary>The agent knows no server.</summary>
    public const string NoServers = "No known Consul servers";

    /// <summary>The leader has not caught up with its own log yet.</summary>
    public const string NotReadyForConsistentReads = "Not ready to serve consistent reads";

    /// <summary>The leader's address is not known by its ID.</summary>
    public const string LeaderNotTracked = "Raft leader not found in server lookup mapping";

    /// <summary>No prepared query has the ID or name that was asked for.</summary>
    public const string QueryNotFound = "Query not found";

    /// <summary>No intention has the ID, or the source and destination, that was asked for.</summary>
    public const string IntentionNotFound = "Intention not found";

    /// <summary>
    /// The prefix of the error for deregistering an unknown service with a token that cannot write the node.
    /// </summary>
    public const string UnknownServiceId = "Unknown service ID";

    /// <summary>The prefix of the same error for a check.</summary>
    public const string UnknownCheckId = "Unknown check ID";

    /// <summary>The token lacks a permission. Newer versions append details.</summary>
    public const string PermissionDenied = "Permission denied";

    /// <summary>The token is unknown.</summary>
    public const string AclNotFound = "ACL not found";

    /// <summary>A dataplane call needs no permissions, but cannot use the anonymous token.</summary>
    public const string TokenRequired =
        "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint";

    /// <summary>The request needs ACLs, and they are disabled.</summary>
    public const string AclDisabled = "ACL support disabled";

    /// <summary>
    /// A secondary datacenter that does not replicate tokens has no local ones, and so no auth methods.
    /// </summary>
    public const string LoginNeedsReplication = "Token replication is required for auth methods to function";

    /// <summary>The server's configuration turns the mesh off.</summary>
    public const string MeshDisabled = "Connect must be enabled in order to use this endpoint";

    /// <summary>The datacenter has no active root certificate yet.</summary>
    public const string CANotInitialized = "CA has not finished initializing";

    /// <summary>The CA's configuration or root certificates have changed since they were read.</summary>
    public const string CAConfigurationChanged = "ModifyIndex did not match existing";

    /// <summary>A new configuration of the certificate authority has another <c>State</c>.</summary>
    public const string CAStateReadOnly =
        "Provider State is read-only. It must be omitted or identical to the current value";

    /// <summary>
    /// The leader has reached its limit for signing leaf certificates. Consul's agents compare this text.
    /// </summary>
    public const string SigningRateLimited = "Rate limit reached, try again later";

    /// <summary>The secret of a peering token has been used or replaced, or the peering is gone.</summary>
    public const string WrongEstablishmentSecret = "invalid peering establishment secret";

    /// <summary>The server's configuration turns peering off.</summary>
    public const string PeeringDisabled = "peering must be enabled to use this endpoint";

    /// <summary>A request about peerings names a partition, which the community edition does not have.</summary>
    public const string PartitionsNotSupported = "Partitions are a Consul Enterprise feature";

    /// <summary>The request names a network segment, which the community edition does not have.</summary>
    public const string SegmentsNotSupported = "Network segments are not supported in this version of Consul";

    /// <summary>This server has reached a rate limit. Another server may accept the request.</summary>
    public const string RateLimited = "rate limit exceeded, try again later or against a different server";

    /// <summary>The leader has reached a rate limit, and no other server can handle the request.</summary>
    public const string LeaderRateLimited =
        "rate limit exceeded for operation that can only be performed by the leader, try again later";

    /// <summary>Consul lacks this error. Unlike after a rate limit, a retry does not help.</summary>
    public const string ReplyTooLong =
        "The request or its response is too large for the memory of an agent. Request less, for example with a filter or a longer prefix, or raise the container's memory limit or DOTNET_GCHeapHardLimit";

    /// <summary>This agent sends more requests to servers than it may.</summary>
    public const string CallsRateLimited = "RPC rate limit exceeded";

    /// <summary>The prefix that a forwarding server adds to the error of the server that handled the request.</summary>
    public const string CallPrefix = "rpc error making call: ";

    /// <summary>The prefix of the error for a failed connection attempt.</summary>
    public const string ConnectPrefix = "rpc error getting client: ";

    /// <summary>The prefix of errors from applying a log entry.</summary>
    public const string ApplyPrefix = "raft apply failed: ";
}
