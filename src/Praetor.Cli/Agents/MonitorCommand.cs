using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Agents;

/// <summary>Shows the log of an agent as it is written: <c>monitor</c>.</summary>
internal sealed class MonitorCommand : ApiCommand
{
    private readonly GoFlag<string> _level;
    private readonly GoFlag<bool> _json;

    public MonitorCommand()
        : base(HttpFlagKinds.Client)
    {
        _json = Flags.AddBool("log-json", false, "Shows the log as JSON.");
        _level = Flags.AddString(
            "log-level",
            "INFO",
            "The lowest level to show: trace, debug, info, warn or error. This level is independent of the "
                + "agent's log_level."
        );
    }

    protected override string Usage => "praetor monitor [options]";

    protected override string Description =>
        """
            Streams new log lines of an agent until you interrupt the command. Earlier
            lines are not shown.

                $ praetor monitor -log-level debug
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        using var ended = new EndSignal(context, cancellationToken);
        try
        {
            return await RequestAsync(
                context,
                "Error starting monitor",
                async client =>
                {
                    await client.Agent.MonitorAsync(_level.Value, _json.Value, context.Output.Unbuffered, ended.Token);
                    return Fail(
                        context,
                        "\nRemote side ended the monitor! This usually means that the\nremote side has exited or crashed."
                    );
                }
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // A signal is the normal way to stop this command.
            return ExitCodes.Success;
        }
    }
}
