namespace Praetor.Xds.Graph;

/// <summary>
/// Identifies a node of the <see cref="RenderGraph"/>. A node is either a query, whose value comes from the servers or
/// the agent, or a <see cref="Derived{T}"/>, whose value is rendered. Proxies that need equal keys share one value. A
/// key must therefore be a record of plain values, and a node's value must be immutable.
/// </summary>
internal abstract record NodeKey
{
    /// <summary>Describes the node at the start of a note, for example <c>the instances of "db"</c>.</summary>
    public abstract string Subject { get; }

    /// <summary>
    /// Whether the value is the same for every token that may read all services and nodes of this datacenter. Such
    /// tokens share the value. A common node may read only common nodes.
    /// </summary>
    public virtual bool IsCommon => false;

    /// <summary>
    /// Whether the node would be common, except that it depends on instances in another datacenter. Tokens with the
    /// same permissions in that datacenter share the value; see <see cref="SharedScopes"/>. A remote node may read only
    /// remote and common nodes.
    /// </summary>
    public virtual bool IsRemote => false;

    /// <summary>
    /// Whether a reader that does not wait for this node gets the node's last value. This must be false for a node that
    /// contains intentions.
    /// </summary>
    public virtual bool ServesWhileLate => false;

    /// <summary>
    /// The length of the strings in this key that many keys can repeat. Each read of the node hashes these strings, so
    /// the reader's budget is charged for their length.
    /// </summary>
    public virtual long TextLength => 0;

    /// <summary>Whether two values are equivalent, so that the node's readers need not be rendered again.</summary>
    public abstract bool IsSame(object before, object after);
}

/// <summary>The key of a node whose value has the type <typeparamref name="T"/>.</summary>
internal abstract record NodeKey<T> : NodeKey
    where T : class
{
    public sealed override bool IsSame(object before, object after) => IsSameValue((T)before, (T)after);

    protected virtual bool IsSameValue(T before, T after) => before.Equals(after);
}
