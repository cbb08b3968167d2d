using Praetor.Model.Coordinates;

namespace Praetor.Server.Coordinates;

/// <summary>
/// A server of any datacenter, this one included, with its coordinate: a member of the WAN pool.
/// </summary>
public sealed record ServerCoordinate
{
    /// <summary>The server's name in the WAN pool: <c>NODE.DATACENTER</c>.</summary>
    public required string Member { get; init; }

    /// <summary>The datacenter that the server belongs to.</summary>
    public required string Datacenter { get; init; }

    /// <summary>The gossip pool, such as <c>wan</c>. Coordinates from different pools are not comparable.</summary>
    public required string Area { get; init; }

    public required NetworkCoordinate Coordinate { get; init; }

    internal string Node =>
        Member.EndsWith("." + Datacenter, StringComparison.Ordinal) ? Member[..^(Datacenter.Length + 1)] : Member;
}
