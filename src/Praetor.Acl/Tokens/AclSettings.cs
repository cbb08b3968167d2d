namespace Praetor.Acl.Tokens;

/// <summary>The keys under <c>acl</c> that cannot change while the agent runs.</summary>
public sealed record AclSettings
{
    public bool Enabled { get; init; }

    /// <summary>The decision when no rule matches: <c>allow</c> or <c>deny</c>.</summary>
    public string DefaultPolicy { get; init; } = "allow";

    /// <summary>
    /// The decision when no intention matches (<c>default_intention_policy</c>): <c>allow</c>, <c>deny</c>, or empty to
    /// follow the ACL default policy.
    /// </summary>
    public string DefaultIntentionPolicy { get; init; } = "";

    /// <summary>
    /// What applies while no server can resolve a token: <c>allow</c>, <c>deny</c>, <c>extend-cache</c> or
    /// <c>async-cache</c>.
    /// </summary>
    public string DownPolicy { get; init; } = "extend-cache";

    /// <summary>Whether reading all keys with a prefix needs <c>list</c> on the prefix.</summary>
    public bool EnableKeyListPolicy { get; init; }

    /// <summary>Whether a secondary datacenter replicates the primary's tokens and supports local tokens.</summary>
    public bool EnableTokenReplication { get; init; }

    /// <summary>The secret of the management token that the first leader creates; empty for none.</summary>
    public string InitialManagement { get; init; } = "";

    /// <summary>How long a token from a server is used before the server is asked again.</summary>
    public TimeSpan TokenTtl { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the policies of a token are used before the server is asked again.</summary>
    public TimeSpan PolicyTtl { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the roles of a token are used before the server is asked again.</summary>
    public TimeSpan RoleTtl { get; init; }

    public bool AllowsByDefault => DefaultPolicy == "allow";

    /// <summary>
    /// Whether the API, for example <c>/v1/agent/connect/authorize</c>, allows a connection that no intention matches.
    /// </summary>
    public bool AllowsWithoutIntention =>
        DefaultIntentionPolicy.Length > 0 ? DefaultIntentionPolicy == "allow" : !Enabled || AllowsByDefault;

    /// <summary>
    /// Whether a proxy that is configured through xDS allows a connection that no intention matches. As in Consul,
    /// <see cref="DefaultPolicy"/> applies to these proxies even while ACLs are not enabled.
    /// </summary>
    public bool ProxiesAllowWithoutIntention =>
        DefaultIntentionPolicy.Length > 0 ? DefaultIntentionPolicy == "allow" : AllowsByDefault;

    /// <summary>Whether a cached token stays in use after <see cref="TokenTtl"/> while no server responds.</summary>
    public bool ExtendsCache => DownPolicy is "extend-cache" or "async-cache";
}
