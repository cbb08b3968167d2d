using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>Certificates that clients get from servers.</summary>
public sealed partial record AutoEncryptConfig
{
    public static AutoEncryptConfig Default { get; } = new(ConfigReader.Defaults);
}
