namespace Praetor.Acl.Authorizer;

/// <summary>The resource types of ACL rules. Their names appear in permission errors.</summary>
public enum AclResource
{
    Acl,
    Agent,
    Event,
    Intention,
    Key,
    Keyring,
    Mesh,
    Node,
    Operator,
    Peering,
    Query,
    Service,
    Session,
    Team,
}

/// <summary>An access level. Write includes list, and list includes read.</summary>
public enum AclAccess
{
    Read,
    List,
    Write,
}
