using System.Globalization;
using Praetor.Cli.Agents;
using Praetor.Cli.Running;
using Praetor.Foundation.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.RemoteExecution;
using Praetor.RestClient;
using Praetor.RestClient.Events;

namespace Praetor.Cli.Exec;

/// <summary>Runs a command on other agents, and shows the output of each: <c>exec</c>.</summary>
internal sealed class ExecCommand : ApiCommand
{
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _service;
    private readonly GoFlag<string> _tag;
    private readonly GoFlag<string> _prefix;
    private readonly GoFlag<bool> _shell;
    private readonly GoFlag<GoDuration> _wait;
    private readonly GoFlag<GoDuration> _replicationWait;
    private readonly GoFlag<bool> _verbose;

    public ExecCommand()
        : base(HttpFlagKinds.Server)
    {
        _node = Flags.AddString("node", "", "Only nodes whose names match this regular expression run the command.");
        _prefix = Flags.AddString(
            "prefix",
            RemoteExecRequest.EventName,
            "The KV prefix under which the job and its results are stored."
        );
        _service = Flags.AddString(
            "service",
            "",
            "Runs the command only on nodes that have a service whose name matches this regular expression."
        );
        _shell = Flags.AddBool("shell", true, "Runs the command in a shell. Pass -shell=false to run it directly.");
        _tag = Flags.AddString(
            "tag",
            "",
            "Runs the command only if that service has a tag that matches this regular expression. Requires -service."
        );
        _verbose = Flags.AddBool("verbose", false, "Shows each step.");
        _wait = Flags.AddDuration(
            "wait",
            GoDuration.FromMilliseconds(2000),
            "Stops waiting for results when no node has reported anything for this long."
        );
        _replicationWait = Flags.AddDuration(
            "wait-repl",
            GoDuration.FromMilliseconds(200),
            "How long to wait for the job to replicate to all servers, so that nodes do not have to read it from "
                + "the leader."
        );
    }

    protected override string Usage => "praetor exec [options] [-|COMMAND...]";

    protected override string Description =>
        """
            Runs a command on the nodes of a datacenter, and shows the output of each
            node. Pass - to run a script from standard input. Only agents that have
            disable_remote_exec = false run the command.

                $ praetor exec -service web uptime
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count == 0)
        {
            return FailWithHelp(context, "Must specify a command to execute");
        }

        if (EventFilterFlags.Validate(_node.Value, _service.Value, _tag.Value) is { } fault)
        {
            return Fail(context, fault);
        }

        using var ended = new EndSignal(context, cancellationToken);
        var job = await JobAsync(context, arguments, ended.Token);
        try
        {
            return await RequestAsync(
                context,
                "Error running the command",
                client => RunAsync(context, client, job, ended.Token)
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The operator has interrupted the command.
            return ExitCodes.Failure;
        }
    }

    private async Task<RemoteExecJob> JobAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var job = new RemoteExecJob { Wait = _wait.Value };
        if (arguments is ["-"])
        {
            var script = UserInput.ReadBytesAsync(
                context.Input,
                UserInput.StandardInput,
                SizeLimits.Files.FileBytes,
                cancellationToken
            );
            return job with { Script = await script };
        }

        return _shell.Value ? job with { Command = string.Join(' ', arguments) } : job with { Args = arguments };
    }

    private async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        RemoteExecJob job,
        CancellationToken cancellationToken
    )
    {
        var began = context.Clock.GetTimestamp();
        await using var session = await ExecSession.CreateAsync(
            client,
            _prefix.Value.TrimEnd('/'),
            context.Clock,
            cancellationToken
        );
        Explain(context, $"Created remote execution session: {session.Request.Session}");
        if (!await session.UploadAsync(job, cancellationToken))
        {
            return Fail(context, "Failed to create job file: the session has ended");
        }

        Explain(context, "Uploaded remote execution spec");
        await Task.Delay(_replicationWait.Value.ToTimeSpan(), context.Clock, cancellationToken);
        var reach = new EventReach(_node.Value, _service.Value, _tag.Value);
        Explain(context, $"Fired remote execution event: {await session.FireAsync(reach, cancellationToken)}");

        var results = new ExecResults(context.Output, _verbose.Value);
        await session.FollowAsync(results, Reading, _wait.Value.ToTimeSpan(), cancellationToken);
        context.Output.WriteLine(results.Summary);
        var seconds = context.Clock.GetElapsedTime(began).TotalSeconds;
        Explain(context, string.Create(CultureInfo.InvariantCulture, $"Completed in {seconds:0.00} seconds"));
        if (results.IsRunning)
        {
            context.Error.WriteFailure("Missing exit codes from some nodes. The command may still be running there.");
        }

        return results.HasFailure || results.IsRunning ? ExitCodes.FailedRemotely : ExitCodes.Success;
    }

    private void Explain(CommandContext context, string step)
    {
        if (_verbose.Value)
        {
            context.Output.WriteLine(step);
            context.Output.Flush();
        }
    }
}
