namespace Praetor.Xds.Graph;

/// <summary>
/// Names something that the configuration of a proxy is made from: the answer to a query, or a
/// rendered <see cref="Derived{T}"/>. Proxies that need equal facts share one value, so a fact is a record of plain
/// values, and its value is never changed.
/// </summary>
internal abstract record NodeKey
{
    /// <summary>What it is, as the subject of a note: <c>the instances of "db"</c>.</summary>
    public abstract string Subject { get; }

    /// <summary>
    /// Whether the value is the same for every token that may read all services and nodes of this datacenter. Such
    /// tokens then share it. A common part reads only common facts.
    /// </summary>
    public virtual bool IsCommon => false;

    /// <summary>
    /// Whether it would be common but for instances of another datacenter. Tokens that may read the same there share
    /// it; see <see cref="SharedScopes"/>. A remote part reads only remote and common facts.
    /// </summary>
    public virtual bool IsRemote => false;

    /// <summary>
    /// Whether a proxy that does not wait for it gets its last value. Never for a fact that contains intentions.
    /// </summary>
    public virtual bool ServesWhileLate => false;

    /// <summary>
    /// The length of the texts in it that many facts may repeat. Each read hashes them, and is charged for that.
    /// </summary>
    public virtual long TextLength => 0;

    /// <summary>Whether a new value is no news for the parts that read the old one.</summary>
    public abstract bool IsSame(object before, object after);
}

/// <summary>A fact with the type of its value.</summary>
internal abstract record NodeKey<T> : NodeKey
    where T : class
{
    public sealed override bool IsSame(object before, object after) => IsSameValue((T)before, (T)after);

    protected virtual bool IsSameValue(T before, T after) => before.Equals(after);
}
