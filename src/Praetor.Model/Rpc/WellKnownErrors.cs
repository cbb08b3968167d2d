namespace Praetor.Model.Rpc;

/// <summary>Texts that clients of Consul match on; none may change.</summary>
public static class WellKnownErrors
{
    /// <summary>The group has no leader at the moment.</summary>
    public const string NoLeader = "No cluster leader";

    /// <summary>The leader changed while a write was under way, which may have been done.</summary>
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
    /// Begins the answer to the removal of a service that the catalog does not have, unless the token may write the
    /// node.
    /// </summary>
    public const string UnknownServiceId = "Unknown service ID";

    /// <summary>Begins the same answer for a check.</summary>
    public const string UnknownCheckId = "Unknown check ID";

    /// <summary>The token does not allow it; more follows in newer texts.</summary>
    public const string PermissionDenied = "Permission denied";

    /// <summary>The token is unknown.</summary>
    public const string AclNotFound = "ACL not found";

    /// <summary>A call of a dataplane needs no rights, but another token than the anonymous one.</summary>
    public const string TokenRequired =
        "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint";

    /// <summary>ACLs are asked for where they are off.</summary>
    public const string AclDisabled = "ACL support disabled";

    /// <summary>
    /// A secondary datacenter that does not replicate tokens has no local ones, and so no auth methods.
    /// </summary>
    public const string LoginNeedsReplication = "Token replication is required for auth methods to function";

    /// <summary>The server's configuration turns the mesh off.</summary>
    public const string MeshDisabled = "Connect must be enabled in order to use this endpoint";

    /// <summary>The datacenter has no active root yet.</summary>
    public const string CANotInitialized = "CA has not finished initializing";

    /// <summary>
    /// The configuration or the roots of the certificate authority have changed since they were read.
    /// </summary>
    public const string CAConfigurationChanged = "ModifyIndex did not match existing";

    /// <summary>A new configuration of the certificate authority has another <c>State</c>.</summary>
    public const string CAStateReadOnly =
        "Provider State is read-only. It must be omitted or identical to the current value";

    /// <summary>The leader signs as many leaves as it may. Consul's agents compare this text.</summary>
    public const string SigningRateLimited = "Rate limit reached, try again later";

    /// <summary>The secret of a peering token has been used or replaced, or the peering is gone.</summary>
    public const string WrongEstablishmentSecret = "invalid peering establishment secret";

    /// <summary>The server's configuration turns peering off.</summary>
    public const string PeeringDisabled = "peering must be enabled to use this endpoint";

    /// <summary>A request about peerings names a partition, which the community edition does not have.</summary>
    public const string PartitionsNotSupported = "Partitions are a Consul Enterprise feature";

    /// <summary>Segments are asked for, which the community edition does not have.</summary>
    public const string SegmentsNotSupported = "Network segments are not supported in this version of Consul";

    /// <summary>The server has too much to do; another one may not.</summary>
    public const string RateLimited = "rate limit exceeded, try again later or against a different server";

    /// <summary>The leader has too much to do, and only the leader can do it.</summary>
    public const string LeaderRateLimited =
        "rate limit exceeded for operation that can only be performed by the leader, try again later";

    /// <summary>Praetor's own: unlike after a rate limit, asking again does not help.</summary>
    public const string ReplyTooLong =
        "The request or its response is too large for the memory of an agent. Request less, for example with a filter or a longer prefix, or raise the container's memory limit or DOTNET_GCHeapHardLimit";

    /// <summary>This agent sends more requests to servers than it may.</summary>
    public const string CallsRateLimited = "RPC rate limit exceeded";

    /// <summary>The prefix that a forwarding server adds to the error of the server that answered.</summary>
    public const string CallPrefix = "rpc error making call: ";

    /// <summary>What a caller puts before the reason why it got no connection.</summary>
    public const string ConnectPrefix = "rpc error getting client: ";

    /// <summary>The prefix of errors from applying a log entry.</summary>
    public const string ApplyPrefix = "raft apply failed: ";
}
