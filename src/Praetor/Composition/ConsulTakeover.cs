using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Server.Takeover;

namespace Praetor.Composition;

/// <summary>
/// Takes over the data directory of a Consul server, before the agent has a node ID or a server port. See
/// docs/decisions/0017-taking-over-from-consul.md.
/// </summary>
internal sealed partial class ConsulTakeover(AgentConfig config, IDisk disk, ServerPortTls tls, ILoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger<ConsulTakeover>();

    /// <exception cref="StartException">The node ID would not change, or gossip has failed.</exception>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (config.Node.Id.Length > 0 || !config.Node.DisableHostId)
        {
            throw new StartException(
                $"{disk.Description} has the Raft log of a Consul server. To take over, Praetor needs a new node ID, but "
                    + "the configuration determines the ID. Remove the settings node_id and disable_host_node_id and their "
                    + "flags, and start the server again. Consul's files are unchanged"
            );
        }

        LogFound(_logger, disk.Description);
        try
        {
            await RemoveOldServerAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new StartException("The takeover from Consul has failed. The log above has the cause");
        }

        var backup = new TakeoverFiles(disk).SetAside();
        LogSetAside(_logger, backup);
    }

    private async Task RemoveOldServerAsync(CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var background = new Background(loggers.CreateLogger<Background>(), (_, _) => ended.Cancel());
        await using var parts = new StartedParts(background);

        var pools = new NodePools(config, loggers, meters: null);
        var observer = parts.Add(await pools.OpenObserverAsync(OldServerRemoval.ObserverOf(config.Node.Name), disk));
        pools.RunObserver(observer, background, parts.Stopping);
        var connections = parts.Add(new OutgoingCalls(config, tls, loggers, meters: null)).Connections;
        background.Run("server-connections", connections.RunAsync, parts.Stopping);

        var removal = new OldServerRemoval(
            observer.Lan,
            connections,
            ServerRole.SettingsOf(config),
            TimeProvider.System,
            loggers.CreateLogger<OldServerRemoval>()
        );
        await removal.RunAsync(ended.Token);
        await observer.LeaveAsync(ended.Token);
    }

    [LoggerMessage(
        EventId = 12571,
        Level = LogLevel.Information,
        Message = "Takeover: {Directory} has the Raft log of a Consul server, which this server will replace"
    )]
    private static partial void LogFound(ILogger logger, string directory);

    [LoggerMessage(
        EventId = 12572,
        Level = LogLevel.Information,
        Message = "Takeover: moved Consul's Raft log and node ID to {Directory}. Delete that directory after the migration"
    )]
    private static partial void LogSetAside(ILogger logger, string directory);
}
