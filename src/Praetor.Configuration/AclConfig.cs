using Praetor.Acl.Tokens;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

public sealed record AclConfig
{
    /// <summary>What applies when nothing is configured.</summary>
    public static AclConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>What cannot change while the agent runs.</summary>
    public required AclSettings Settings { get; init; }

    /// <summary>Whether tokens decide what is allowed.</summary>
    public bool Enabled => Settings.Enabled;

    /// <summary>The token of requests that bring none.</summary>
    public required string DefaultToken { get; init; }

    /// <summary>The token of what the agent does by itself; default when absent.</summary>
    public required string Agent { get; init; }

    /// <summary>The token of services and checks in files that have none.</summary>
    public required string ConfigFileRegistration { get; init; }

    /// <summary>The token of DNS questions; default when absent.</summary>
    public required string Dns { get; init; }

    /// <summary>A token that reaches this agent while no server answers.</summary>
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
