using Praetor.Foundation.Limits;

namespace Praetor.Xds.Graph;

/// <summary>A part, whatever the type of its value.</summary>
internal interface IDerived
{
    /// <summary>How large it may be with all that it reads; beyond that, rendering fails.</summary>
    long BytesMax { get; }

    /// <summary>
    /// Whether it is rendered without the optional parts that are still waiting. Otherwise a slow upstream could keep
    /// new intentions and certificates from a proxy. It still waits for its own queries, for example while the servers
    /// are unreachable.
    /// </summary>
    bool OmitsLateInputs { get; }

    object? RenderValue(RenderContext context);
}

/// <summary>
/// A fact that is a pure function of other facts. It is rendered again when one that it has read changes.
/// </summary>
internal abstract record Derived<T> : NodeKey<T>, IDerived
    where T : class
{
    /// <summary>Half of the limit of a whole proxy. The other half is for resources that repeat its parts.</summary>
    protected const long ProxyBytesMax = SizeLimits.Proxies.ConfigurationBytes / 2;

    /// <summary>
    /// Some four hundred clusters or ten thousand routes. So one upstream cannot use up what a whole proxy may have.
    /// </summary>
    public virtual long BytesMax => SizeLimits.Proxies.UpstreamBytes;

    public virtual bool OmitsLateInputs => false;

    public object? RenderValue(RenderContext context) => Render(context);

    /// <summary>The value; null if a fact that it needs has none.</summary>
    /// <exception cref="RenderException">The facts give nothing that a proxy would accept.</exception>
    protected abstract T? Render(RenderContext context);
}
