using Praetor.Model.Mesh;

namespace Praetor.Agent.Leaves;

/// <summary>
/// A leaf certificate with its private key and its renewal schedule. Pure: the random times are chosen at creation.
/// </summary>
internal sealed record Leaf
{
    public required IssuedCert Certificate { get; init; }

    /// <summary>The ID of the key that has signed it.</summary>
    public required string AuthorityKeyId { get; init; }

    /// <summary>
    /// The CA roots that were known when the certificate was requested. They may be older than the certificate, and
    /// then say nothing about it.
    /// </summary>
    public required KnownRoots Roots { get; init; }

    public required DateTimeOffset Fetched { get; init; }

    /// <summary>When the certificate is renewed because of its age, or because it is not valid yet.</summary>
    public required DateTimeOffset RenewAt { get; init; }

    /// <summary>
    /// Delays the renewal for blocking queries after a root rotation, so that the agents do not all renew at once.
    /// </summary>
    public required TimeSpan RotationDelay { get; init; }

    /// <summary>The number of consecutive failed renewals.</summary>
    public int Failures { get; init; }

    /// <summary>The earliest time for a renewal, unless the certificate has expired since it was fetched.</summary>
    public required DateTimeOffset KeptUntil { get; init; }

    public DateTimeOffset Expires => Certificate.ValidBefore.ToDateTimeOffset();

    /// <summary>
    /// Whether it was valid when it arrived. If not, the clocks of this agent and of the leader differ.
    /// </summary>
    public bool HasArrivedValid => Certificate.ValidAfter.ToDateTimeOffset() <= Fetched && Fetched < Expires;

    /// <summary>Whether a renewal is needed because the clock was set back to before the start of validity.</summary>
    public bool IsEarlyAt(DateTimeOffset now) =>
        HasArrivedValid && now < Certificate.ValidAfter.ToDateTimeOffset() && now >= KeptUntil;

    /// <summary>
    /// Whether peers no longer trust the root certificate of this leaf, for example after the restore of an older
    /// snapshot.
    /// </summary>
    public bool HasLostRoot(KnownRoots roots) => !roots.RootIds.Split(' ').Contains(Roots.ActiveRootId);

    /// <summary>
    /// When the certificate must be renewed. After a rotation, only blocking queries delay the renewal.
    /// </summary>
    public DateTimeOffset DueAt(KnownRoots roots, bool isWaiting)
    {
        // The index alone is not enough, because a restored snapshot may have different roots at the same index.
        var isRotated = roots != Roots && roots.SigningKeyId != AuthorityKeyId;
        var delay = isWaiting && !HasLostRoot(roots) ? RotationDelay : TimeSpan.Zero;
        var rotation = isRotated ? roots.Since + delay : DateTimeOffset.MaxValue;
        var due = Later(Earlier(RenewAt, rotation), KeptUntil);
        // Ignore the expiry of a certificate that arrived expired. Otherwise the agent would renew it continuously, and
        // use up the signing rate limit of all agents.
        return Fetched < Expires ? Earlier(due, Expires) : due;
    }

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;
}

/// <summary>What the agent knows about the CA roots of its datacenter.</summary>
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

    /// <summary>Updates the known roots from a reply, which must contain an active root.</summary>
    public static KnownRoots FromReply(IndexedCARoots reply, KnownRoots? before, DateTimeOffset now)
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
