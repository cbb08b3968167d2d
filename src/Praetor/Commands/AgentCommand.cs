using System.Net;
using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Logging;
using Praetor.Model.Protos;
using Praetor.Overload;
using Praetor.Platform.Files;
using Praetor.Platform.Network;
using Praetor.Platform.Processes;
using Praetor.Processes.Self;

namespace Praetor.Commands;

/// <summary>Runs the agent until it is stopped: <c>agent</c>.</summary>
internal sealed class AgentCommand : ICommand
{
    private const string Description = """
        Runs an agent until it is stopped. The agent is a client agent unless you
        pass -server or -dev. Most flags override a setting of the configuration
        files. A flag's default applies if no file has that setting. The -dev flag
        changes some of the defaults.

            $ praetor agent -dev
            $ praetor agent -config-dir /etc/consul.d
        """;

    // These two times detect a blocked log during shutdown. Their sum is below the 30 s after which Kubernetes kills a
    // process.
    private static readonly TimeSpan LogCheckInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LogHangMax = TimeSpan.FromSeconds(10);

    public string Help => CommandHelp.Format("praetor agent [options]", Description, new AgentFlags().Set.Flags, []);

    public IEnumerable<string> FlagNames => new AgentFlags().Set.Flags.Select(static flag => flag.Name);

    public async Task<int> RunAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        using var signals = new AgentSignals();
        return OperatingSystem.IsWindows()
            ? await WindowsService.RunAsync(() => RunAsync(context, arguments, signals), signals.Interrupt)
            : await RunAsync(context, arguments, signals);
    }

    private async Task<int> RunAsync(CommandContext context, IReadOnlyList<string> args, AgentSignals signals)
    {
        OpenFileLimit.Raise();
        var flags = new AgentFlags();
        switch (flags.Set.Parse(args))
        {
            case FlagOutcome.Help:
                context.Output.Write(Help);
                return ExitCodes.Success;
            case FlagOutcome.Rejected:
                context.Error.WriteLine(flags.Set.Error);
                context.Error.Write(Help);
                return ExitCodes.Failure;
        }

        if (flags.Set.Arguments.Count > 0)
        {
            context.Error.WriteLine($"==> Unexpected extra arguments: [{string.Join(' ', flags.Set.Arguments)}]");
            return ExitCodes.Failure;
        }

        var outcome = Load(flags);
        if (outcome.Config is not { } config)
        {
            context.Error.WriteLine($"==> {outcome.ErrorText}");
            return ExitCodes.Failure;
        }

        if ((Unsupported.Validate(config) ?? HeapLimitVariable.Validate()) is { } fault)
        {
            context.Error.WriteLine($"==> {fault}");
            return ExitCodes.Failure;
        }

        return await RunAsync(context, config, flags, signals);
    }

    public static ConfigOutcome Load(AgentFlags flags, AutoConfigValues? fromServers = null, IPAddress? running = null)
    {
        var input = flags.Input with { FromServers = fromServers, RunningAddress = running };
        return AgentConfigLoader.Load(input, new ConfigFiles(), new MachineNetwork());
    }

    private static async Task<int> RunAsync(
        CommandContext context,
        AgentConfig config,
        AgentFlags flags,
        AgentSignals signals
    )
    {
        signals.Configure(config.Node);
        using var output = new StreamWriter(StandardStreams.OpenOutputLog()) { AutoFlush = false };
        try
        {
            // Disposing the log flushes it, so it is always written before an error message.
            using var log = new AgentLog(output, config.Logging, TimeProvider.System);
            var source = new ConfigSource(
                flags.Input,
                fromServers => Load(flags, fromServers, config.Addresses.Advertise),
                reloaded => log.Apply(reloaded.Logging)
            );
            await using var logCheck = new Timer(_ => ExitIfHanging(log));
            await using var node = new AgentNode(config, source, signals, log);
            await node.StartAsync();
            using var banner = new StringWriter();
            Banner.Write(banner, node.Config, node.NodeId, node.IsGossipEncrypted);
            log.Open(banner.ToString());
            await node.EndedAsync();
            logCheck.Change(LogCheckInterval, LogCheckInterval);
            return await node.StopAsync();
        }
        catch (OperationCanceledException)
            when (signals.Stop.IsCancellationRequested || signals.Leave.IsCancellationRequested)
        {
            // A signal arrived during startup, so there is no gossip pool to leave and no request to finish.
            return SystemdService.ExitCodeAfterSignal;
        }
        catch (Exception environment) when (environment is StorageException or IOException or StartException)
        {
            context.Error.WriteLine($"==> {environment.Message}");
            return ExitCodes.Failure;
        }
    }

    /// <summary>
    /// Exits if the log is blocked, because the shutdown would wait forever on a full pipe. All acknowledged writes are
    /// already on disk.
    /// </summary>
    private static void ExitIfHanging(AgentLog log)
    {
        if (log.HangsFor(LogHangMax))
        {
            Environment.Exit(ExitCodes.Failure);
        }
    }
}
