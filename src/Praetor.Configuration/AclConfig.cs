using Praetor.Acl.Tokens;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

public sealed record AclConfig
{
    public static AclConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The ACL settings that cannot be reloaded.</summary>
    public required AclSettings Settings { get; init; }

    public bool Enabled => Settings.Enabled;

    /// <summary>The token for requests that have no token.</summary>
    public required string DefaultToken { get; init; }

    /// <summary>The token for the agent's own operations. If empty, the default token is used.</summary>
    public required string Agent { get; init; }

    /// <summary>The token that registers services and checks from files, unless they have their own token.</summary>
    public required string ConfigFileRegistration { get; init; }

    /// <summary>The token for DNS queries. If empty, the default token is used.</summary>
    public required string Dns { get; init; }

    /// <summary>A token for this agent's own endpoints that works while the servers are unreachable.</summary>
    public required string AgentRecovery { get; init; }

    /// <summary>The token with which a secondary datacenter reads from the primary one.</summary>
    public required string Replication { get; init; }

    /// <summary>Whether tokens that were set through the API are kept across restarts.</summary>
    public required bool PersistsTokens { get; init; }

    internal static AclConfig Read(ConfigReader read) =>
        new()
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
            DefaultToken = read.Get(AclKeys.DefaultToken),
            Agent = read.Get(AclKeys.Agent),
            ConfigFileRegistration = read.Get(AclKeys.ConfigFileRegistration),
            AgentRecovery = read.Get(AclKeys.AgentRecovery),
            Replication = read.Get(AclKeys.Replication),
            PersistsTokens = read.Get(AclKeys.EnableTokenPersistence),
            Dns = read.Get(AclKeys.Dns),
        };
}
