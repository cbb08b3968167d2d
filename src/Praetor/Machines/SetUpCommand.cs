using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Processes.Children;
using Praetor.Processes.Self;

namespace Praetor.Machines;

/// <summary>
/// The base class of <c>init</c> and <c>join TOKEN</c>. It writes the node's configuration, and then starts the agent.
/// </summary>
internal abstract class SetUpCommand : Command
{
    // The name of both the systemd unit and the user that the packages create.
    private const string Service = "consul";

    // Set for the child process that writes the files as the service's user. The value is the parent's working
    // directory.
    private const string ChildVariable = "PRAETOR_WRITES_FOR_SERVICE";

    private static readonly string[] UnitRoots = ["/etc", "/lib", "/usr/lib"];

    private readonly GoFlag<string> _configDirectory;
    private readonly GoFlag<string> _dataDirectory;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _bind;
    private readonly GoFlag<bool> _starts;

    protected SetUpCommand()
    {
        _configDirectory = Flags.AddString(
            "config-dir",
            Invitations.ConfigDir,
            "The directory to which the configuration is written."
        );
        _dataDirectory = Flags.AddString("data-dir", "/opt/consul", "The agent's data directory. It must be empty.");
        _node = Flags.AddString(
            "node",
            "",
            "The node name of this machine. The default is the host name without its domain."
        );
        _bind = Flags.AddString(
            "bind",
            "{{ GetPrivateIP }}",
            "The address at which the other machines reach this one."
        );
        _starts = Flags.AddBool(
            "start",
            true,
            "Starts the agent after the setup. The agent runs as a systemd service if the package installed one, "
                + "and otherwise in the foreground."
        );
    }

    private bool IsForService =>
        Environment.IsPrivilegedProcess
        && Path.TrimEndingDirectorySeparator(_configDirectory.Value) == Invitations.ConfigDir
        && Directory.Exists("/run/systemd/system")
        && UnitRoots.Any(static root => File.Exists($"{root}/systemd/system/{Service}.service"));

    protected sealed override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return IsForService
                ? await SetUpServiceAsync(cancellationToken)
                : await SetUpHereAsync(context, arguments, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or StorageException)
        {
            throw new CommandException($"Error setting up this machine: {failure.Message}");
        }
    }

    /// <summary>Fetches or generates the node's secrets, and writes its configuration files.</summary>
    /// <param name="context">Provides the output for the command's report.</param>
    /// <param name="arguments">The positional arguments.</param>
    /// <param name="files">The files to write. Their directories are already prepared.</param>
    /// <param name="present">The configuration from the directory's existing files.</param>
    /// <param name="cancellationToken">Cancels the attempt.</param>
    protected abstract Task WriteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig present,
        CancellationToken cancellationToken
    );

    /// <summary>Resolves a path against the directory in which the operator has started the command.</summary>
    protected static string ResolvePath(CommandContext context, string path) =>
        HostPath.MakeAbsolute(Path.Combine(context.Environment(ChildVariable) ?? ".", path));

    /// <summary>
    /// Runs the setup as the service's user. That user must own the files, and root must not follow links in that
    /// user's directories.
    /// </summary>
    private async Task<int> SetUpServiceAsync(CancellationToken cancellationToken)
    {
        var line = OwnProcess.BuildCommandLine(Environment.GetCommandLineArgs()[1..]);
        var code = await RunChildAsync(
            new(line)
            {
                User = Service,
                EditEnvironment = static it => it[ChildVariable] = Environment.CurrentDirectory,
            },
            cancellationToken
        );
        return code == ExitCodes.Success && _starts.Value
            ? await RunChildAsync(new(["systemctl", "enable", "--now", Service]), cancellationToken)
            : code;
    }

    private static async Task<int> RunChildAsync(ChildCommand command, CancellationToken cancellationToken)
    {
        using var child = ChildProcess.Start(command with { SharesInput = true });
        await child.RunAsync(input: default, cancellationToken);
        return child.ExitCode;
    }

    private async Task<int> SetUpHereAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var files = new MachineFiles
        {
            ConfigDir = FullPathOf(_configDirectory),
            DataDir = FullPathOf(_dataDirectory),
            Node = _node.Value.Length > 0 ? _node.Value : NameCase.Lower(Environment.MachineName),
            Bind = _bind.Value,
        };
        await files.SetUpAsync(present => WriteAsync(context, arguments, files, present, cancellationToken));
        context.Output.Flush();
        if (context.Environment(ChildVariable) is not null)
        {
            // The unit starts only if this file is not empty.
            await File.AppendAllTextAsync(
                Path.Combine(files.ConfigDir, "consul.hcl"),
                "\n# praetor.hcl has the settings of the cluster.\n",
                cancellationToken
            );
            return ExitCodes.Success;
        }

        // The agent replaces this process, so that the list of processes no longer shows a join token.
        return _starts.Value
            ? context.HandOver(_ => OwnProcess.BuildCommandLine("agent", "-config-dir", files.ConfigDir), [])
            : ExitCodes.Success;
    }

    private static string FullPathOf(GoFlag<string> directory) =>
        directory.Value.Length > 0
            ? HostPath.MakeAbsolute(directory.Value)
            : throw new CommandException($"-{directory.Name} cannot be empty.");
}
