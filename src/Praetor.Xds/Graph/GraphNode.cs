namespace Praetor.Xds.Graph;

/// <summary>
/// A node that is in use, with its edges in the <see cref="RenderGraph"/>. Each lease also has a top node, which has no
/// key and represents the xDS stream.
/// </summary>
/// <param name="key">Null for the top node of a lease.</param>
/// <param name="scope">The scope that contains the node.</param>
/// <param name="requester">The scope of the token that needed the node first.</param>
internal sealed class GraphNode(NodeKey? key, Scope scope, Scope requester)
{
    public NodeKey? Key => key;

    public Scope Scope => scope;

    public Scope Requester => requester;

    /// <summary>Whether the node is in a scope that several ACL tokens share.</summary>
    public bool IsShared => scope != requester;

    /// <summary>
    /// Held while a derived node is refreshed, so that the streams which share the node render it once.
    /// </summary>
    public Lock Rendering { get; } = new();

    /// <summary>Null until a derived node is rendered for the first time.</summary>
    public NodeState? State { get; set; }

    /// <summary>Whether a direct or indirect input has changed since the node was last refreshed.</summary>
    public bool IsStale { get; set; }

    /// <summary>The nodes that this node has read, in that order, each with the version that it saw.</summary>
    public KeyValuePair<GraphNode, long>[] Inputs { get; set; } = [];

    public HashSet<GraphNode> Readers { get; } = [];

    /// <summary>Cancels the task of a query. It has no timer, so it need not be disposed.</summary>
    public CancellationTokenSource? Ended { get; init; }

    /// <summary>Set for a top node. It tells the stream that the node is stale, and must not block.</summary>
    public Action? Wake { get; init; }
}
