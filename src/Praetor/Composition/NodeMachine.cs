using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Agent.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Platform.Files;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>Runs the features that the <c>machines</c> block of the configuration enables.</summary>
internal sealed class NodeMachine(AgentConfig config, IDisk disk, ILoggerFactory loggers)
{
    private readonly ServerCertificate? _certificate = ReadCAKey(config) is { } key
        ? new(
            config.Tls.Rpc,
            key,
            ListNames(config.Node),
            TimeProvider.System,
            loggers.CreateLogger<ServerCertificate>()
        )
        {
            Addresses = [.. new[] { config.Addresses.Advertise, config.Addresses.Bind }.Where(IsSpecific).Distinct()],
        }
        : null;

    public KnownServers Servers { get; } = new(disk, TimeProvider.System, loggers.CreateLogger<KnownServers>());

    /// <summary>Reads the private key of the servers' CA in PEM. Returns null if none is configured.</summary>
    /// <exception cref="StartException">The key file cannot be read.</exception>
    public static string? ReadCAKey(AgentConfig config) =>
        config.Machines.CAKeyFile is { Length: > 0 } path
            ? new ConfigFiles().Read(path, out var reason)
                ?? throw new StartException($"machines.ca_key_file: {reason}")
            : null;

    /// <summary>
    /// The server name that a joining node verifies, because that node does not know the cluster's domain yet.
    /// </summary>
    public static string NameForJoins(string datacenter) => $"server.{datacenter}.consul";

    /// <summary>Must complete before the agent loads its certificates.</summary>
    public Task StartAsync() => _certificate?.RenewIfDueAsync() ?? Task.CompletedTask;

    public void Run(AgentPools pools, Background background, CancellationToken stopping)
    {
        if (_certificate is not null)
        {
            background.Run("server-certificate", _certificate.RunAsync, stopping);
        }

        if (ReadCAKey(config) is { } key)
        {
            var check = new MissedRotation(config, key, loggers.CreateLogger<MissedRotation>());
            background.Run("missed-rotation", check.RunAsync, stopping);
        }

        if (config.Machines.RemembersServers)
        {
            background.Run("known-servers", ended => Servers.RunAsync(pools.Lan, ended), stopping);
        }
    }

    public void AnnounceTrust(
        AgentCertificates certificates,
        AgentPools pools,
        Background background,
        CancellationToken stopping
    )
    {
        // Only `init` and `join` write this setting. Other agents may trust two CAs for good.
        if (config.Machines.RemembersServers)
        {
            var logger = loggers.CreateLogger<TrustAnnouncement>();
            background.Run(
                "trusted-cas",
                new TrustAnnouncement(certificates, pools.Lan, config.Node.Server, logger).RunAsync,
                stopping
            );
        }
    }

    /// <summary>Must complete before DNS listens.</summary>
    public async Task FollowDnsTokenAsync(LocalAgent agent, Background background, CancellationToken stopping)
    {
        if (config.Machines.UsesClusterDnsToken)
        {
            var logger = loggers.CreateLogger<ClusterDnsToken>();
            var token = new ClusterDnsToken(config.Node.Name, agent.TokenStore, agent.Server, disk, logger);
            await token.LoadAsync(stopping);
            background.Run("dns-token", ended => token.RunAsync(new Jitter(new Random()), agent.Time, ended), stopping);
        }
    }

    private static bool IsSpecific(IPAddress address) => !address.IsUnspecified();

    /// <summary>
    /// Returns the DNS names for the server's certificate. Other agents verify the first three names, and HTTPS clients
    /// verify the last two.
    /// </summary>
    private static string[] ListNames(NodeConfig node)
    {
        var domain = node.Domain.TrimEnd('.');
        var shared = $"server.{node.Datacenter}.{domain}";
        string[] names =
        [
            shared,
            $"{node.Name}.{shared}",
            NameForJoins(node.Datacenter),
            node.Name,
            $"{node.Name}.node.{domain}",
        ];
        return [.. names.Distinct(StringComparer.Ordinal)];
    }
}
