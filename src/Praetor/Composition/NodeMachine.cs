using Microsoft.Extensions.Logging;
using Praetor.Agent.Membership;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Platform.Files;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>The parts of an agent that the keys under <c>machines</c> turn on.</summary>
internal sealed class NodeMachine(AgentConfig config, IDisk disk, ILoggerFactory loggers)
{
    private readonly ServerCertificate? _certificate = CAKeyOf(config) is { } key
        ? new(config.Tls.Rpc, key, NamesOf(config.Node), TimeProvider.System, loggers.CreateLogger<ServerCertificate>())
        : null;

    public KnownServers Servers { get; } = new(disk, TimeProvider.System, loggers.CreateLogger<KnownServers>());

    /// <summary>The key of the servers' authority in PEM; null if none is configured.</summary>
    /// <exception cref="StartException">Its file cannot be read.</exception>
    public static string? CAKeyOf(AgentConfig config) =>
        config.Machines.CAKeyFile is { Length: > 0 } path
            ? new ConfigFiles().Read(path, out var reason)
                ?? throw new StartException($"machines.ca_key_file: {reason}")
            : null;

    /// <summary>The name that a new machine verifies, which does not know the cluster's domain yet.</summary>
    public static string NameForJoins(string datacenter) => $"server.{datacenter}.consul";

    /// <summary>Must complete before the agent loads its certificates.</summary>
    public Task StartAsync() => _certificate?.RenewIfDueAsync() ?? Task.CompletedTask;

    public void Run(AgentPools pools, Background background, CancellationToken stopping)
    {
        if (_certificate is not null)
        {
            background.Run("server-certificate", _certificate.RunAsync, stopping);
        }

        if (config.Machines.RemembersServers)
        {
            background.Run("known-servers", ended => Servers.RunAsync(pools.Lan, ended), stopping);
        }
    }

    private static string[] NamesOf(NodeConfig node)
    {
        var shared = $"server.{node.Datacenter}.{node.Domain.TrimEnd('.')}";
        return
        [
            .. new[] { shared, $"{node.Name}.{shared}", NameForJoins(node.Datacenter) }.Distinct(
                StringComparer.Ordinal
            ),
        ];
    }
}
