using System.Net;

namespace Praetor.Xds.Snapshots;

/// <summary>What the configuration of every proxy takes from the agent that serves it.</summary>
/// <param name="Datacenter">The agent's.</param>
/// <param name="AllowsByDefault">Whether a call is allowed if no intention decides.</param>
/// <param name="CheckSources">The networks from which the agent's checks reach a proxy.</param>
internal sealed record Site(
    string Datacenter,
    bool AllowsByDefault,
    IReadOnlyList<(IPAddress Address, int Bits)> CheckSources
)
{
    /// <summary>The agent's DNS domain and its alternative one, without dots at their ends.</summary>
    public IReadOnlyList<string> Domains { get; init; } = [];

    /// <summary>The memory for the services of one list; see <see cref="ServiceLists"/>.</summary>
    public long ListBytesMax { get; init; } = long.MaxValue;

    /// <summary>Below 1 in a small agent, where a proxy must leave parts out before its token's share of the memory ends its stream.</summary>
    public double CostScale { get; init; } = 1;

    /// <summary>Below 1 in a large agent, where instances count for less than their bytes: one service could otherwise fill a proxy's room.</summary>
    public double InstanceWeight { get; init; } = 1;

    /// <summary>Below 1 while other tokens use memory, so that a proxy's room or a part's budget shrinks with its token's share.</summary>
    public double RoomScale { get; init; } = 1;
}
