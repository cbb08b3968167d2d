using Praetor.Foundation.Wire;

namespace Praetor.Model.Snapshots;

/// <summary>
/// Asks a server to save or restore the state of a datacenter. On the wire it has a connection of its own.
/// </summary>
[WireRecord]
public sealed partial record SnapshotRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The secret of the caller's token.</summary>
    public string Token { get; init; } = "";

    /// <summary>Whether a server that is not the leader may save its own state.</summary>
    public bool AllowStale { get; init; }

    /// <summary>One of <see cref="SnapshotOp"/>.</summary>
    public int Op { get; init; }

    /// <summary>Whether a restore may change the trust domain. Consul does not send this field, and ignores it.</summary>
    [WireField(OmitEmpty = true)]
    public bool PraetorForce { get; init; }

    /// <summary>Whether a restore may bring back tokens that <c>revoke-older</c> has deleted.</summary>
    [WireField(OmitEmpty = true)]
    public bool PraetorAllowRevokedTokens { get; init; }
}

/// <summary>What a <see cref="SnapshotRequest"/> asks for.</summary>
public static class SnapshotOp
{
    public const int Save = 0;
    public const int Restore = 1;
}
