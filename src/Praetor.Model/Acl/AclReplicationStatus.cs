using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>How far a secondary datacenter has replicated the primary's policies, roles and tokens.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLReplicationStatus")]
public sealed partial record AclReplicationStatus
{
    /// <summary>Whether ACL replication is enabled in this datacenter.</summary>
    public bool Enabled { get; init; }

    /// <summary>Whether ACL replication is currently running.</summary>
    public bool Running { get; init; }

    /// <summary>The primary datacenter, from which the ACL data is copied.</summary>
    public string SourceDatacenter { get; init; } = "";

    /// <summary>
    /// With <c>policies</c>, policies and roles are replicated. With <c>tokens</c>, global tokens are replicated too.
    /// </summary>
    public string ReplicationType { get; init; } = "";

    /// <summary>The primary datacenter's index up to which policies have been replicated.</summary>
    public ulong ReplicatedIndex { get; init; }

    /// <summary>The primary datacenter's index up to which roles have been replicated.</summary>
    public ulong ReplicatedRoleIndex { get; init; }

    /// <summary>The primary datacenter's index up to which tokens have been replicated.</summary>
    public ulong ReplicatedTokenIndex { get; init; }

    /// <summary>The time of the last successful replication.</summary>
    public GoTime LastSuccess { get; init; } = GoTime.Zero;

    /// <summary>The time of the last failed replication.</summary>
    public GoTime LastError { get; init; } = GoTime.Zero;

    /// <summary>The error message of the last failed replication.</summary>
    public string LastErrorMessage { get; init; } = "";
}
