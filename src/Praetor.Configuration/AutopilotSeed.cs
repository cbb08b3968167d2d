using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>
/// The configuration of autopilot that the first leader of a datacenter writes; operators change it later by the API.
/// </summary>
public sealed partial record AutopilotSeed
{
    public static AutopilotSeed Default { get; } = new(ConfigReader.Defaults);
}
