using System.Net;

namespace Praetor.Xds;

/// <summary>What the configuration of every proxy takes from the agent that serves it.</summary>
/// <param name="Datacenter">The agent's.</param>
/// <param name="AllowsByDefault">Whether a call is allowed if no intention decides.</param>
/// <param name="CheckSources">The networks from which the agent's checks reach a proxy.</param>
internal sealed record AgentSettings(
    string Datacenter,
    bool AllowsByDefault,
    IReadOnlyList<(IPAddress Address, int Bits)> CheckSources
)
{
    /// <summary>The agent's DNS domain and its alternative one, without dots at their ends.</summary>
    public IReadOnlyList<string> Domains { get; init; } = [];
}
