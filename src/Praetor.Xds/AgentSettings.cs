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

    /// <summary>
    /// Whether the agent advertises an IPv6 address. Listeners without an explicit address then accept both IPv4 and
    /// IPv6, and transparent proxies match both forms of a virtual IP.
    /// </summary>
    public bool IsIPv6Node { get; init; }

    /// <summary>
    /// The addresses of a listener for the local application, unless the listener has an explicit address. Each address
    /// gets a listener of its own, because <c>additional_addresses</c> needs a newer Envoy than 1.23.
    /// </summary>
    public IReadOnlyList<string> LoopbackHosts => IsIPv6Node ? ["127.0.0.1", "::1"] : ["127.0.0.1"];
}
