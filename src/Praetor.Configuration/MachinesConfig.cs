using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>What <c>init</c> and <c>join TOKEN</c> configure beyond Consul's keys.</summary>
/// <param name="CAKeyFile">The key file of the servers' CA. Empty if this agent does not have the key.</param>
/// <param name="RemembersServers">Whether the servers of the last run are added to <c>retry_join</c>.</param>
public sealed record MachinesConfig(string CAKeyFile, bool RemembersServers)
{
    /// <summary>The cluster's gossip key at the time when this agent was set up; empty for none.</summary>
    public string InitialGossipKey { get; init; } = "";

    /// <summary>Whether the agent gets its DNS token from the servers.</summary>
    public bool UsesClusterDnsToken { get; init; }

    /// <summary>Whether a client on another host needs <c>node:write</c> to choose what the agent probes.</summary>
    public bool RestrictsRemoteChecks { get; init; }

    internal static MachinesConfig Read(ConfigReader read) =>
        new(read.Get(MachineKeys.CAKeyFile), read.Get(MachineKeys.RememberServers))
        {
            InitialGossipKey = read.Get(MachineKeys.InitialGossipKey),
            UsesClusterDnsToken = read.Get(MachineKeys.UseClusterDnsToken),
            RestrictsRemoteChecks = read.Get(MachineKeys.RestrictRemoteChecks),
        };
}
