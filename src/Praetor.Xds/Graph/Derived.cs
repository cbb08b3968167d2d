using Praetor.Foundation.Limits;

namespace Praetor.Xds.Graph;

/// <summary>Lets the graph render a <see cref="Derived{T}"/> without knowing the type of its value.</summary>
internal interface IDerived
{
    /// <summary>The size limit of the node, including all nodes that it reads. A larger rendering fails.</summary>
    long BytesMax { get; }

    /// <summary>
    /// Whether the node is rendered without its optional derived inputs that are still waiting. Otherwise a slow
    /// upstream could delay new intentions and certificates for a proxy. The node still waits for the queries that it
    /// reads directly, for example while the servers are unreachable.
    /// </summary>
    bool OmitsLateInputs { get; }

    object? RenderValue(RenderContext context);
}

/// <summary>
/// The key of a node whose value is a pure function of other nodes. The graph renders the node again when one of the
/// nodes that it has read changes.
/// </summary>
internal abstract record Derived<T> : NodeKey<T>, IDerived
    where T : class
{
    /// <summary>
    /// Half of the limit of a whole proxy. The other half is for resources that repeat the values of other nodes.
    /// </summary>
    protected const long ProxyBytesMax = SizeLimits.Proxies.ConfigurationBytes / 2;

    /// <summary>
    /// The default is enough for about 400 clusters or 10,000 routes. It prevents one upstream from using up the limit
    /// of a whole proxy.
    /// </summary>
    public virtual long BytesMax => SizeLimits.Proxies.UpstreamBytes;

    public virtual bool OmitsLateInputs => false;

    public object? RenderValue(RenderContext context) => Render(context);

    /// <summary>Computes the value. Returns null if a node that it needs has no value.</summary>
    /// <exception cref="RenderException">The inputs describe no configuration that a proxy would accept.</exception>
    protected abstract T? Render(RenderContext context);
}
