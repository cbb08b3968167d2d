using System.Net;

namespace Praetor.Xds;

/// <summary>The settings of the agent that affect the configuration of every proxy that it serves.</summary>
/// <param name="Datacenter">The agent's datacenter.</param>
/// <param name="AllowsByDefault">Whether a call is allowed if no intention decides.</param>
/// <param name="CheckSources">The networks from which the agent's checks reach a proxy.</param>
internal sealed record AgentSettings(
    string Datacenter,
    bool AllowsByDefault,
    IReadOnlyList<(IPAddress Address, int Bits)> CheckSources
)
{
    /// <summary>The agent's DNS domain and alternative domain, without leading or trailing dots.</summary>
    public IReadOnlyList<string> Domains { get; init; } = [];
}
