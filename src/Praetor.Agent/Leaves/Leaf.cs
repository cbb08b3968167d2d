using Praetor.Model.Mesh;

namespace Praetor.Agent.Leaves;

/// <summary>
/// A leaf with its key, and what decides when it is replaced. Pure: the random times are chosen when it is made.
/// </summary>
internal sealed record Leaf
{
    public required IssuedCert Certificate { get; init; }

    /// <summary>The ID of the key that has signed it.</summary>
    public required string AuthorityKeyId { get; init; }

    /// <summary>
    /// The roots that were known when it was requested. These may be older than the leaf, and then say nothing about
    /// it.
    /// </summary>
    public required KnownRoots Roots { get; init; }

    public required DateTimeOffset Fetched { get; init; }

    /// <summary>When it is replaced because of its age, or because it is not valid yet.</summary>
    public required DateTimeOffset RenewAt { get; init; }

    /// <summary>
    /// How long after a rotation it is replaced for a caller that waits, so that not all agents ask at once.
    /// </summary>
    public required TimeSpan RotationDelay { get; init; }

    /// <summary>How often in a row replacing it has failed.</summary>
    public int Failures { get; init; }

    /// <summary>It is not replaced before this time, unless it has expired since it was fetched.</summary>
    public required DateTimeOffset KeptUntil { get; init; }

    public DateTimeOffset Expires => Certificate.ValidBefore.ToDateTimeOffset();

    /// <summary>
    /// Whether it was valid when it arrived. If not, the clocks of this agent and of the leader differ.
    /// </summary>
    public bool HasArrivedValid => Certificate.ValidAfter.ToDateTimeOffset() <= Fetched && Fetched < Expires;

    /// <summary>Whether it is to be replaced because the clock was set back to before its beginning.</summary>
    public bool IsEarlyAt(DateTimeOffset now) =>
        HasArrivedValid && now < Certificate.ValidAfter.ToDateTimeOffset() && now >= KeptUntil;

    /// <summary>
    /// Whether peers no longer trust the root certificate of this leaf, for example after the restore of an older
    /// snapshot.
    /// </summary>
    public bool HasLostRoot(KnownRoots roots) => !roots.RootIds.Split(' ').Contains(Roots.ActiveRootId);

    /// <summary>
    /// When it is to be replaced, for a caller that waits for the next leaf or one that wants a leaf now.
    /// </summary>
    public DateTimeOffset DueAt(KnownRoots roots, bool isWaiting)
    {
        // Not only by the index: a restored snapshot may have other roots under the same one.
        var isRotated = roots != Roots && roots.SigningKeyId != AuthorityKeyId;
        var delay = isWaiting && !HasLostRoot(roots) ? RotationDelay : TimeSpan.Zero;
        var rotation = isRotated ? roots.Since + delay : DateTimeOffset.MaxValue;
        var due = Later(Earlier(RenewAt, rotation), KeptUntil);
        // One that arrives expired would be replaced without a pause, at the cost of every other agent's share of the
        // signing.
        return Fetched < Expires ? Earlier(due, Expires) : due;
    }

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;
}

/// <summary>What the agent knows of the roots of its datacenter.</summary>
/// <param name="Index">The index of the reply.</param>
/// <param name="TrustDomain">The host of the SPIFFE IDs that the servers sign.</param>
/// <param name="SigningKeyId">The ID of the key that signs new leaves.</param>
/// <param name="Since">When the agent learned of this key.</param>
internal sealed record KnownRoots(ulong Index, string TrustDomain, string SigningKeyId, DateTimeOffset Since)
{
    public string ActiveRootId { get; init; } = "";

    /// <summary>
    /// The IDs of all trusted root certificates, separated by spaces. A list would not be compared by value.
    /// </summary>
    public string RootIds { get; init; } = "";

    /// <summary>What a reply adds to what was known before. It has an active root.</summary>
    public static KnownRoots Of(IndexedCARoots reply, KnownRoots? before, DateTimeOffset now)
    {
        var roots = reply.Roots ?? [];
        var active = roots.First(static root => root.Active);
        var key = active.SigningKeyID;
        return new(reply.Index, reply.TrustDomain, key, before?.SigningKeyId == key ? before.Since : now)
        {
            ActiveRootId = active.ID,
            RootIds = string.Join(' ', roots.Select(static root => root.ID)),
        };
    }
}
