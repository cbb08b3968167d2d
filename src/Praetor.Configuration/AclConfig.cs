using Praetor.Acl.Tokens;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

public sealed partial record AclConfig
{
    public static AclConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The ACL settings that cannot be reloaded.</summary>
    public required AclSettings Settings { get; init; }

    public bool Enabled => Settings.Enabled;

    internal static AclConfig Read(ConfigReader read) =>
        new(read)
        {
            Settings = new AclSettings
            {
                Enabled = read.Get(AclKeys.Enabled),
                DefaultPolicy = read.Get(AclKeys.DefaultPolicy),
                DefaultIntentionPolicy = read.Get(AclKeys.DefaultIntentionPolicy),
                DownPolicy = read.Get(AclKeys.DownPolicy),
                EnableKeyListPolicy = read.Get(AclKeys.EnableKeyListPolicy),
                EnableTokenReplication = read.Get(AclKeys.EnableTokenReplication),
                InitialManagement = read.Get(AclKeys.InitialManagement),
                TokenTtl = read.Get(AclKeys.TokenTtl).ToTimeSpan(),
                PolicyTtl = read.Get(AclKeys.PolicyTtl).ToTimeSpan(),
                RoleTtl = read.Get(AclKeys.RoleTtl).ToTimeSpan(),
            },
        };
}
