namespace Praetor.Xds.Graph;

/// <summary>Keeps a fact, and all that it reads, up to date for one caller at a time. Disposed once.</summary>
internal sealed class NodeLease(RenderGraph graph, GraphNode top) : IDisposable
{
    /// <summary>The present state; parts are rendered now if something has changed.</summary>
    public NodeState Read() => graph.Read(top);

    public void Dispose() => graph.Release(top);
}
