namespace Praetor.Model.Operations;

/// <summary>
/// The first byte of each log entry and each snapshot record, which identifies its type. The numbers are Consul's.
/// </summary>
public enum MessageType : byte
{
    Register = 0,
    Deregister = 1,
    Kvs = 2,
    Session = 3,

    /// <summary>The ACLs of Consul before 1.4. Consul returns an error for such an entry.</summary>
    LegacyAcl = 4,
    Tombstone = 5,
    CoordinateBatchUpdate = 6,
    PreparedQuery = 7,
    Txn = 8,
    Autopilot = 9,

    /// <summary>Only Consul Enterprise writes it.</summary>
    Area = 10,
    AclBootstrap = 11,
    Intention = 12,
    ConnectCA = 13,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    ConnectCAProviderState = 14,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    ConnectCAConfig = 15,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    Index = 16,
    AclTokenSet = 17,
    AclTokenDelete = 18,
    AclPolicySet = 19,
    AclPolicyDelete = 20,
    ConnectCALeaf = 21,
    ConfigEntry = 22,
    AclRoleSet = 23,
    AclRoleDelete = 24,
    AclBindingRuleSet = 25,
    AclBindingRuleDelete = 26,
    AclAuthMethodSet = 27,
    AclAuthMethodDelete = 28,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    ChunkingState = 29,
    FederationState = 30,
    SystemMetadata = 31,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    ServiceVirtualIP = 32,

    /// <summary>A record of snapshots; no log entry has this type.</summary>
    FreeVirtualIP = 33,

    /// <summary>Consul reserves the number and does not use it.</summary>
    KindServiceNames = 34,
    PeeringWrite = 35,
    PeeringDelete = 36,
    PeeringTerminateByID = 37,
    PeeringTrustBundleWrite = 38,
    PeeringTrustBundleDelete = 39,
    PeeringSecretsWrite = 40,
    RaftLogVerifierCheckpoint = 41,
    ResourceOperation = 42,
    UpdateVirtualIP = 43,

    /// <summary>
    /// A journal event that changes no record. Only Praetor writes it, and only to the log. It has the last number
    /// below Consul Enterprise's range.
    /// </summary>
    Journal = 63,
}

/// <summary>The names of message types, as <c>consul snapshot inspect</c> prints them.</summary>
public static class MessageTypes
{
    /// <summary>The name of a type of snapshot records; its number if it is not known.</summary>
    public static string GetName(MessageType type) =>
        type switch
        {
            MessageType.Kvs => "KVS",
            MessageType.AclTokenSet => "ACLToken",
            MessageType.AclPolicySet => "ACLPolicy",
            MessageType.AclRoleSet => "ACLRole",
            MessageType.AclBindingRuleSet => "ACLBindingRule",
            MessageType.AclAuthMethodSet => "ACLAuthMethod",
            MessageType.PeeringWrite => "Peering",
            MessageType.PeeringTrustBundleWrite => "PeeringTrustBundle",
            MessageType.PeeringSecretsWrite => "PeeringSecret",
            MessageType.ResourceOperation => "Resource",
            _ => type.ToString(),
        };
}
