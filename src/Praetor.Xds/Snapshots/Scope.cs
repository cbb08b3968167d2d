using Praetor.Acl.Authorizer;

namespace Praetor.Xds.Snapshots;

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
    public bool IsRefused { get; set; }

    public Dictionary<NodeKey, GraphNode> Nodes { get; } = [];

    /// <summary>How many <see cref="NodeLease"/> objects use it.</summary>
    public int Leases { get; set; }
}

/// <summary>
/// A fact that is in use, in the graph of who reads what; or the reader at the top, which stands for a stream.
/// </summary>
/// <param name="key">Null for the reader at the top.</param>
/// <param name="scope">Where it is found.</param>
/// <param name="requester">The scope of the token that needed the fact first.</param>
internal sealed class GraphNode(NodeKey? key, Scope scope, Scope requester)
{
    public NodeKey? NodeKey => key;

    public Scope Scope => scope;

    public Scope Requester => requester;

    /// <summary>Whether other tokens than the requester's may read it.</summary>
    public bool IsShared => scope != requester;

    /// <summary>Held while a part is brought up to date, so that the streams which share it render it once.</summary>
    public Lock Rendering { get; } = new();

    /// <summary>Null until a part is rendered for the first time.</summary>
    public NodeState? State { get; set; }

    /// <summary>Whether something below it has changed since it was last brought up to date.</summary>
    public bool IsStale { get; set; }

    /// <summary>What it has read, in that order, each with the version that it saw.</summary>
    public KeyValuePair<GraphNode, long>[] Inputs { get; set; } = [];

    public HashSet<GraphNode> Readers { get; } = [];

    /// <summary>Ends a query's task. Not disposed: it has no timer.</summary>
    public CancellationTokenSource? Ended { get; init; }

    /// <summary>Of the reader at the top: tells its stream that it is stale. Does not wait.</summary>
    public Action? Wake { get; init; }
}
