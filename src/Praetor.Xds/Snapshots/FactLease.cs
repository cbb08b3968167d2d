namespace Praetor.Xds.Snapshots;

/// <summary>Keeps a fact, and all that it reads, up to date for one caller at a time. Disposed once.</summary>
internal sealed class FactLease(FactGraph graph, FactNode top) : IDisposable
{
    /// <summary>
    /// Cancelled when answers have taken the token half again beyond its share, or it holds too many <see cref="ReplacedValues"/>. A holder that does
    /// not read must then dispose it.
    /// </summary>
    public CancellationToken Overrun => top.Scope.Overrun.Token;

    /// <summary>The value that the caller may keep in memory: the last that it has read, unless it sets another.</summary>
    public Footprint? Held
    {
        get => top.Held;
        set => top.Held = value;
    }

    /// <summary>The present state; parts are rendered now if something has changed.</summary>
    public FactState Read() => graph.Read(top);

    /// <summary>Whether the token takes more than its share of the memory.</summary>
    /// <param name="ownBytes">What the caller itself holds for the token.</param>
    public bool IsBeyondShare(long ownBytes) => graph.IsBeyondShare(top, ownBytes);

    public void Dispose() => graph.Release(top);
}
