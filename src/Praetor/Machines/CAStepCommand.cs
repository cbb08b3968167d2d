using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>The base class of the commands that run one step of a <see cref="CARotation"/>, and restart the agent for it.</summary>
internal abstract class CAStepCommand : Command
{
    // The values of PackagedService.ChildVariable.
    private const string BeforeRestart = "before";
    private const string AfterRestart = "after";

    private readonly GoFlag<string> _directory;

    protected CAStepCommand() =>
        _directory = Flags.AddString(
            "config-dir",
            Invitations.ConfigDir,
            "The directory that init or join has written."
        );

    /// <summary>The last word of the command.</summary>
    protected abstract string Step { get; }

    /// <summary>The lock of the configuration directory does not cover the calls of systemctl.</summary>
    protected sealed override bool LocksHost => PackagedService.Owns(_directory.Value);

    protected abstract Task<StepOutcome> RunStepAsync(
        CARotation rotation,
        string text,
        CancellationToken cancellationToken
    );

    protected sealed override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [{ Length: > 0 } path] || _directory.Value.Length == 0)
        {
            throw new CommandException("Pass one file after the options, or - for standard input.");
        }

        var text = Read(context, path);
        try
        {
            return PackagedService.Owns(_directory.Value)
                ? await RunForServiceAsync(context, text, cancellationToken)
                : await RunHereAsync(context, text, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or StorageException)
        {
            throw new CommandException($"Error rotating the servers' CA: {failure.Message}");
        }
    }

    private static string Read(CommandContext context, string path)
    {
        try
        {
            return path == "-"
                ? UserInput.ReadText(context.Input, UserInput.StandardInput)
                : HostFile.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error reading the file: {FileFailure.Opening(path, failure)}");
        }
    }

    /// <summary>The child gets the text on its standard input, because only root may be able to read the file.</summary>
    private async Task<int> RunForServiceAsync(CommandContext context, string text, CancellationToken cancellationToken)
    {
        string[] arguments = ["machine", "ca", Step, "-"];
        var code = await PackagedService.RunAsUserAsync(arguments, BeforeRestart, text, cancellationToken);
        if ((Restart)code is not (Restart.AndWait or Restart.WithoutWaiting))
        {
            return code;
        }

        context.Output.WriteLine("Restarting the agent.");
        context.Output.Flush();
        if ((Restart)code == Restart.WithoutWaiting)
        {
            // The agent of a node that is cut off never reports that it is ready.
            return await PackagedService.SystemctlAsync(["restart", "--no-block"], cancellationToken);
        }

        code = await PackagedService.SystemctlAsync(["restart"], cancellationToken);
        return code == ExitCodes.Success
            ? await PackagedService.RunAsUserAsync(arguments, AfterRestart, text, cancellationToken)
            : code;
    }

    private async Task<int> RunHereAsync(CommandContext context, string text, CancellationToken cancellationToken)
    {
        var files = MachineFiles.ForExisting(_directory.Value);
        using var held = await files.LockAsync(context, cancellationToken);
        var config = files.Load();
        var rotation = new CARotation(context, files with { DataDir = config.Node.DataDirectory }, config);
        var (outcome, restart) = await RunStepAsync(rotation, text, cancellationToken);
        var phase = context.Environment(PackagedService.ChildVariable);

        // After a restart by this command, the repeated step has nothing left to do, but the command has made a change.
        (phase == AfterRestart ? CommandOutcome.Changed(outcome.Reason ?? outcome.Output) : outcome).Print(context);
        return restart == Restart.None || phase == BeforeRestart
            ? (int)restart
            : throw new CommandException(
                "The step is not complete. Restart the agent now, and then run this command again."
            );
    }
}

/// <summary>The command <c>machine ca trust</c>.</summary>
internal sealed class CATrustCommand : CAStepCommand
{
    protected override string Step => "trust";

    protected override string Usage => "praetor machine ca trust [options] FILE";

    protected override string Description =>
        """
            Lets this node trust both the old and the new CA of the servers. FILE is ca.pem
            from "praetor machine ca new", or - for standard input. Run the command as root
            on every node. It needs no ACL token, and does not restart the agent.

                $ praetor machine ca trust ca.pem
            """;

    protected override Task<StepOutcome> RunStepAsync(
        CARotation rotation,
        string text,
        CancellationToken cancellationToken
    ) => rotation.TrustAsync(text, cancellationToken);
}

/// <summary>The command <c>machine ca use</c>.</summary>
internal sealed class CAUseCommand : CAStepCommand
{
    protected override string Step => "use";

    protected override string Usage => "praetor machine ca use [options] FILE";

    protected override string Description =>
        """
            Gives this server the key of the new CA, restarts its systemd service, and waits
            until the server is healthy. FILE is ca-key.pem from "praetor machine ca new", or
            - for standard input. Run the command as root on every server, one at a time.

            The command changes nothing if a running node does not trust the new CA yet, or
            if the restart would cost the quorum.

                $ praetor machine ca use ca-key.pem
            """;

    protected override Task<StepOutcome> RunStepAsync(
        CARotation rotation,
        string text,
        CancellationToken cancellationToken
    ) => rotation.UseAsync(text, cancellationToken);
}

/// <summary>The command <c>machine ca finish</c>.</summary>
internal sealed class CAFinishCommand : CAStepCommand
{
    protected override string Step => "finish";

    protected override string Usage => "praetor machine ca finish [options] FILE";

    protected override string Description =>
        """
            Lets this node trust only the last certificate in FILE, which is ca.pem from
            "praetor machine ca new", or - for standard input. Run the command as root on
            every node. On a server it restarts the systemd service, to close the
            connections that the old CA has authenticated. Finish one server at a time.

            The command changes nothing if a server still uses the old CA, or if the restart
            would cost the quorum.

                $ praetor machine ca finish ca.pem
            """;

    protected override Task<StepOutcome> RunStepAsync(
        CARotation rotation,
        string text,
        CancellationToken cancellationToken
    ) => rotation.FinishAsync(text, cancellationToken);
}
