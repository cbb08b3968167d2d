namespace Praetor.Xds.Snapshots;

/// <summary>
/// Names something that the configuration of a proxy is made from: the answer to a <see cref="Query{T}"/>, or a rendered <see cref="Part{T}"/>.
/// Proxies that need equal facts share one value, so a fact is a record of plain values, and its value is never changed.
/// </summary>
internal abstract record Fact
{
    /// <summary>What it is, as the subject of a note: <c>the instances of "db"</c>.</summary>
    public abstract string Subject { get; }

    /// <summary>
    /// Whether the value is the same for every token that may read all services and nodes of this datacenter. Such tokens then share it. A
    /// common part reads only common facts.
    /// </summary>
    public virtual bool IsCommon => false;

    /// <summary>
    /// Whether it would be common but for instances of another datacenter. Tokens that may read the same there share it; see
    /// <see cref="SharedScopes"/>. A remote part reads only remote and common facts.
    /// </summary>
    public virtual bool IsRemote => false;

    /// <summary>The service whose entries or instances decide its size. Null for what a whole proxy needs itself, and so never leaves out for its size.</summary>
    public virtual string? Owner => null;

    /// <summary>Of a whole proxy, the service that it acts for; see <see cref="Caller"/>.</summary>
    public virtual string ProxyIdentity => "";

    /// <summary>Whether a proxy that does not wait for it gets its last value. Never for a fact that contains intentions.</summary>
    public virtual bool ServesWhileLate => false;

    /// <summary>The length of the texts in it that many facts may repeat. Each read hashes them, and is charged for that.</summary>
    public virtual long TextLength => 0;

    /// <summary>The memory that a value of a part shares with an answer, and keeps when that answer is replaced.</summary>
    public virtual long SharedBytesOf(object value) => 0;

    /// <summary>Whether a new value is no news for the parts that read the old one.</summary>
    public abstract bool IsSame(object before, object after);
}

/// <summary>A fact with the type of its value.</summary>
internal abstract record Fact<T> : Fact
    where T : class
{
    public sealed override bool IsSame(object before, object after) => IsSameValue((T)before, (T)after);

    protected virtual bool IsSameValue(T before, T after) => before.Equals(after);
}

/// <summary>
/// What a whole proxy leaves out, with a note. It reads what the owners of other services write, and must not fail or wait because of them: it
/// would keep its old intentions and its old leaf.
/// </summary>
internal enum Omission
{
    None,

    /// <summary>The parts that do not fit its <see cref="ProxyRoom"/>.</summary>
    Excess,

    /// <summary>Those, and the parts that wait. It still waits for its own queries, and so while the servers are away.</summary>
    ExcessAndLate,
}

/// <summary>A part, whatever the type of its value.</summary>
internal interface IPart
{
    /// <summary>How large it may be with all that it reads; beyond that, rendering fails.</summary>
    long BytesMax { get; }

    /// <summary>When it goes on without a fact that it reads and does not require.</summary>
    Omission Omits { get; }

    object? RenderValue(Snapshot snapshot);
}

/// <summary>A fact that is a pure function of other facts. It is rendered again when one that it has read changes.</summary>
internal abstract record Part<T> : Fact<T>, IPart
    where T : class
{
    /// <summary>For a whole proxy: some four thousand upstreams.</summary>
    protected const long ProxyBytesMax = 64 * 1024 * 1024;

    /// <summary>Some four hundred clusters or ten thousand routes. So one upstream cannot use up what a whole proxy may have.</summary>
    public virtual long BytesMax => 4 * 1024 * 1024;

    public virtual Omission Omits => Omission.None;

    public object? RenderValue(Snapshot snapshot) => Render(snapshot);

    /// <summary>The value; null if a fact that it needs has none.</summary>
    /// <exception cref="RenderException">The facts give nothing that a proxy would accept.</exception>
    protected abstract T? Render(Snapshot snapshot);
}
