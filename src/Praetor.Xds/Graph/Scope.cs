using Praetor.Acl.Authorizer;

namespace Praetor.Xds.Graph;

/// <summary>
/// Contains the nodes that were computed with one set of ACL permissions. A value never passes from one scope to
/// another, so no proxy sees data that its token may not read. The lock of the <see cref="RenderGraph"/> guards the
/// scope.
/// </summary>
/// <param name="token">The secret of the ACL token that the scope's queries are sent with.</param>
/// <param name="permissions">
/// The token's permissions when the scope was created. If they change, the token gets a new scope.
/// </param>
internal sealed class Scope(string token, Authorizer permissions)
{
    public string Token => token;

    public Authorizer Permissions => permissions;

    /// <summary>
    /// The scope for the nodes that are <see cref="NodeKey.IsCommon"/>. Null if this scope contains them itself.
    /// </summary>
    public Scope? Common { get; init; }

    /// <summary>
    /// The scope for the nodes that are <see cref="NodeKey.IsRemote"/>. Null if this scope contains them itself.
    /// </summary>
    public Scope? Remote { get; init; }

    /// <summary>
    /// The scopes that share this scope and lend their tokens to its queries. Null if this scope has its own token.
    /// </summary>
    public List<Scope>? QueryScopes { get; init; }

    /// <summary>
    /// Whether the servers denied the last shared query that used this token. For example, a scope outlives a deleted
    /// token while its proxy is kept. The property is set without the lock, because an outdated value only causes one
    /// more attempt with the token.
    /// </summary>
    public bool IsDenied { get; set; }

    public Dictionary<NodeKey, GraphNode> Nodes { get; } = [];

    /// <summary>How many <see cref="NodeLease"/> objects use this scope.</summary>
    public int Leases { get; set; }
}
