using Praetor.Configuration.Build;
using Praetor.Configuration.Definitions;
using Praetor.Configuration.Keys;
using Praetor.Model.Mesh;

namespace Praetor.Configuration;

/// <summary>The settings of the service mesh and of cluster peering.</summary>
public sealed partial record ConnectConfig
{
    public static ConnectConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The initial CA configuration. It applies only if the servers have not stored one yet.</summary>
    public required CAConfiguration CA { get; init; }

    internal static ConnectConfig Read(ConfigReader read) =>
        new(read) { CA = CAConversion.Convert(read.Get(ConnectKeys.CaProvider), read.Get(ConnectKeys.CaConfig)) };
}
