using Praetor.Acl.Authorizer;

namespace Praetor.Xds.Graph;

/// <summary>
/// The facts that are known with one set of rights. A value never passes from one scope to another, so no proxy sees
/// what its token may not read. The lock of the <see cref="RenderGraph"/> guards it.
/// </summary>
/// <param name="token">The secret with which its queries are asked.</param>
/// <param name="permissions">
/// What the token had when the scope was made. With other rights it gets another scope.
/// </param>
internal sealed class Scope(string token, Authorizer permissions)
{
    public string Token => token;

    public Authorizer Permissions => permissions;

    /// <summary>Where it finds the facts that are <see cref="NodeKey.IsCommon"/>; null if it has them itself.</summary>
    public Scope? Common { get; init; }

    /// <summary>The same for <see cref="NodeKey.IsRemote"/>.</summary>
    public Scope? Remote { get; init; }

    /// <summary>
    /// The scopes that share this one, if its queries are asked with their tokens; null if it has a token itself.
    /// </summary>
    public List<Scope>? QueryScopes { get; init; }

    /// <summary>
    /// Whether the last shared query with its token was refused. A scope outlives a deleted token while its proxy is
    /// kept. Set without the lock:
    /// a late reader only tries the token once more.
    /// </summary>
    public bool IsDenied { get; set; }

    public Dictionary<NodeKey, GraphNode> Nodes { get; } = [];

    /// <summary>How many <see cref="NodeLease"/> objects use it.</summary>
    public int Leases { get; set; }
}
