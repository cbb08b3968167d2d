using Praetor.Configuration;
using Praetor.Foundation.Network;

namespace Praetor.Agent.Diagnosis;

/// <summary>The security settings that a production agent needs, and the risk of omitting each.</summary>
public static class OpenSettings
{
    private static readonly Rule[] Rules =
    [
        new(
            "encrypt, with encrypt_verify_incoming and encrypt_verify_outgoing",
            "Anyone on the network can read or forge gossip",
            static (config, hasKey) => hasKey && config.Encryption is { VerifyIncoming: true, VerifyOutgoing: true }
        ),
        new(
            "tls.internal_rpc.verify_incoming = true",
            "The server port accepts clients without a certificate",
            static (config, _) => !config.Node.Server || config.Tls.Rpc.VerifiesIncoming
        ),
        new(
            "tls.internal_rpc.verify_server_hostname = true",
            "ACL tokens can be sent to a host that impersonates a server",
            static (config, _) => config.Tls.Rpc.VerifiesServerName
        ),
        new(
            "acl { enabled = true, default_policy = \"deny\" }",
            "Clients without an ACL token can read and write",
            static (config, _) => config.Acl is { Enabled: true, Settings.DefaultPolicy: "deny" }
        ),
        new(
            "addresses.http = \"127.0.0.1\", and ports.https for other hosts",
            "The API is served to the network in clear text",
            static (config, _) =>
                config.Addresses.Http.All(static it => it.EndPoint is null || it.EndPoint.Address.IsLoopback())
        ),
        new(
            "enable_local_script_checks instead of enable_script_checks",
            "A client with permission to register a check can run commands",
            static (config, _) => !config.Checks.EnableScripts
        ),
    ];

    /// <param name="hasGossipKey">The key may come from the data directory, and not from the configuration.</param>
    public static IReadOnlyList<string> MissingIn(AgentConfig config, bool hasGossipKey) =>
        [.. Rules.Where(it => !it.IsSet(config, hasGossipKey)).Select(static it => it.Setting)];

    /// <summary>
    /// Describes the risk, without a final period. A newer server may name a setting that this agent does not know.
    /// </summary>
    internal static string RiskWithout(string setting) =>
        Array.Find(Rules, it => it.Setting == setting)?.Risk ?? "A security setting is missing";

    private sealed record Rule(string Setting, string Risk, Func<AgentConfig, bool, bool> IsSet);
}
