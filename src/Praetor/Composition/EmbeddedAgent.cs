using Praetor.Commands;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Flags;
using Praetor.Logging;

namespace Praetor.Composition;

/// <summary>
/// An agent in the process of another program. The package <c>Praetor.Testing</c> calls it by name from another load
/// context, so its signature may use only built-in .NET types.
/// </summary>
internal static class EmbeddedAgent
{
    /// <summary>Runs the agent until the token is cancelled, a leave is requested or a loop fails.</summary>
    public static async Task RunAsync(string[] arguments, TextWriter output, Action started, CancellationToken stopping)
    {
        var flags = new AgentFlags();
        if (flags.Set.Parse(arguments) == FlagOutcome.Rejected)
        {
            throw new StartException($"{flags.Set.Error}");
        }

        var outcome = AgentCommand.Load(flags);
        var config = outcome.Config ?? throw new StartException(outcome.ErrorText);
        if (Unsupported.Validate(config) is { } fault)
        {
            throw new StartException(fault);
        }

        using var signals = new AgentSignals(ownsProcess: false);
        await using var stop = stopping.Register(signals.Interrupt);
        using var log = new AgentLog(output, config.Logging, TimeProvider.System);
        log.Open(banner: "");
        var source = new ConfigSource(
            flags.Input,
            fromServers => AgentCommand.Load(flags, fromServers),
            reloaded => log.Apply(reloaded.Logging)
        );
        await using var node = new AgentNode(config, source, signals, log);
        await node.StartAsync();
        started();
        await node.EndedAsync();
        await node.StopAsync();
    }
}
