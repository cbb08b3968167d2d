namespace Praetor.Xds.Graph;

/// <summary>
/// Keeps a node, and all nodes that it reads, up to date. Use a lease from one thread at a time, and dispose it exactly
/// once.
/// </summary>
internal sealed class NodeLease(RenderGraph graph, GraphNode top) : IDisposable
{
    /// <summary>Returns the current state. If an input has changed, the affected nodes are rendered first.</summary>
    public NodeState Read() => graph.Read(top);

    public void Dispose() => graph.Release(top);
}
