using Praetor.Configuration.Build;
using Praetor.Configuration.Definitions;
using Praetor.Configuration.Keys;
using Praetor.Model.Mesh;

namespace Praetor.Configuration;

/// <summary>The settings of the service mesh and of cluster peering.</summary>
public sealed record ConnectConfig
{
    public static ConnectConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Whether the mesh is on.</summary>
    public required bool Enabled { get; init; }

    /// <summary>Whether this cluster may have peers.</summary>
    public required bool IsPeeringEnabled { get; init; }

    /// <summary>The initial CA configuration. It applies only if the servers have not stored one yet.</summary>
    public required CAConfiguration CA { get; init; }

    /// <summary>Whether config entries are merged into the agent's proxies and gateways.</summary>
    public required bool MergesServiceConfig { get; init; }

    /// <summary>Reach other datacenters through mesh gateways.</summary>
    public required bool MeshGatewayWanFederation { get; init; }

    internal static ConnectConfig Read(ConfigReader read) =>
        new()
        {
            Enabled = read.Get(ConnectKeys.Enabled),
            IsPeeringEnabled = read.Get(ConnectKeys.PeeringEnabled),
            CA = CAConversion.Convert(read.Get(ConnectKeys.CaProvider), read.Get(ConnectKeys.CaConfig)),
            MergesServiceConfig = read.Get(ConnectKeys.EnableCentralServiceConfig),
            MeshGatewayWanFederation = read.Get(ConnectKeys.MeshGatewayWanFederation),
        };
}
