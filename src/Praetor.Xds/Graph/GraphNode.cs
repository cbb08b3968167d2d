namespace Praetor.Xds.Graph;

/// <summary>
/// A fact that is in use, in the graph of who reads what; or the reader at the top, which stands for a stream.
/// </summary>
/// <param name="key">Null for the reader at the top.</param>
/// <param name="scope">Where it is found.</param>
/// <param name="requester">The scope of the token that needed the fact first.</param>
internal sealed class GraphNode(NodeKey? key, Scope scope, Scope requester)
{
    public NodeKey? Key => key;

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
