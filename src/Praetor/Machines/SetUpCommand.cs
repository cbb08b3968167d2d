using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;
using Praetor.Processes.Self;

namespace Praetor.Machines;

/// <summary>
/// The base class of <c>init</c> and <c>join TOKEN</c>. It writes the node's configuration, and then starts the agent.
/// On a host that is set up already, it compares the configuration with the flags instead.
/// </summary>
internal abstract class SetUpCommand : Command
{
    protected const string SetUpAlready = "This machine is set up already";

    protected const string StartOverAdvice =
        "To start over, see \"Set up a node again\" in docs/howto/repair-a-node.md.";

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

    /// <summary>The lock of the configuration directory does not cover the calls of systemctl.</summary>
    protected sealed override bool LocksHost => IsForService;

    /// <summary>Whether the command may change an existing setup. Flags that are not set then keep their values.</summary>
    protected virtual bool Repairs => false;

    private bool IsForService => PackagedService.Owns(_configDirectory.Value);

    protected sealed override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return IsForService
                ? await SetUpServiceAsync(context, arguments, cancellationToken)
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

    /// <summary>Runs instead of <see cref="WriteAsync"/> on a host that is set up already.</summary>
    /// <param name="existing">The host's configuration.</param>
    /// <exception cref="CommandException">The host is set up in another way.</exception>
    protected abstract Task<SetUpResult> RepeatAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig existing,
        CancellationToken cancellationToken
    );

    /// <summary>Compares the settings that no command can change.</summary>
    protected static Differences Compare(MachineFiles files, AgentConfig existing, bool isServer, string datacenter) =>
        new Differences()
            .Compare("the role", MachineTokens.GetRole(existing.Node.Server), MachineTokens.GetRole(isServer))
            .Compare("the datacenter", existing.Node.Datacenter, datacenter)
            .Compare(
                "-data-dir",
                Path.TrimEndingDirectorySeparator(existing.Node.DataDirectory),
                Path.TrimEndingDirectorySeparator(files.DataDir)
            );

    /// <summary>Resolves a path against the directory in which the operator has started the command.</summary>
    protected static string ResolvePath(CommandContext context, string path) =>
        HostPath.MakeAbsolute(Path.Combine(context.Environment(PackagedService.ChildVariable) ?? ".", path));

    /// <summary>Runs the setup as the service's user, and tells that child process the working directory.</summary>
    private async Task<int> SetUpServiceAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        // A repair may run the child twice, and standard input can be read only once.
        var token =
            Repairs && arguments is ["-", ..]
                ? await JoinTokenArgument.ReadAsync(context, "-", cancellationToken)
                : null;
        var code = await WriteAsUserAsync();
        if (code == (int)SetUpResult.MustStopAgent)
        {
            context.Output.WriteLine("The node needs a repair. Stopping its agent.");
            context.Output.Flush();
            code = await SystemctlAsync("stop");
            code = code == ExitCodes.Success ? await WriteAsUserAsync() : code;
            if (code == (int)SetUpResult.MustStopAgent)
            {
                throw CreateStopError();
            }

            if (code is not (ExitCodes.Success or (int)SetUpResult.Unchanged or (int)SetUpResult.Reloaded))
            {
                // Do not wait, because the agent of a revoked node never becomes ready.
                await SystemctlAsync("start", "--no-block");
            }
        }

        if (code == ExitCodes.Success && _starts.Value)
        {
            return await SystemctlAsync("enable", "--now");
        }

        return code is (int)SetUpResult.Unchanged or (int)SetUpResult.Reloaded ? ExitCodes.Success : code;

        Task<int> WriteAsUserAsync() =>
            PackagedService.RunAsUserAsync(
                Environment.GetCommandLineArgs()[1..],
                Environment.CurrentDirectory,
                token?.Text,
                cancellationToken
            );

        Task<int> SystemctlAsync(params string[] words) => PackagedService.SystemctlAsync(words, cancellationToken);
    }

    private static CommandException CreateStopError() =>
        new("This node needs a repair, but its agent is running. Stop the agent, and run this command again.");

    private async Task<int> SetUpHereAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var files = new MachineFiles
        {
            ConfigDir = ResolveFullPath(_configDirectory),
            DataDir = ResolveFullPath(_dataDirectory),
            Node = _node.Value.Length > 0 ? _node.Value : NameCase.Lower(Environment.MachineName),
            Bind = _bind.Value,
        };
        var result = await WriteOrRepeatAsync(context, arguments, files, cancellationToken);
        context.Output.Flush();
        if (context.Environment(PackagedService.ChildVariable) is not null)
        {
            // The unit starts only if this file is not empty.
            if (
                new FileInfo(Path.Combine(files.ConfigDir, "consul.hcl"))
                is not { Exists: true, Length: > 0 }
                    and var main
            )
            {
                await using var file = new StreamWriter(
                    main.FullName,
                    FileModes.ForWriting(FileMode.Create, FileModes.Public)
                );
                await file.WriteAsync("# praetor.hcl has the settings of the cluster.\n".AsMemory(), cancellationToken);
            }

            return (int)result;
        }

        return result switch
        {
            SetUpResult.MustStopAgent => throw CreateStopError(),
            // The agent replaces this process, so that the list of processes no longer shows a join token.
            SetUpResult.Ready when _starts.Value => context.HandOver(
                _ => OwnProcess.BuildCommandLine("agent", "-config-dir", files.ConfigDir),
                []
            ),
            _ => ExitCodes.Success,
        };
    }

    private async Task<SetUpResult> WriteOrRepeatAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        CancellationToken cancellationToken
    )
    {
        using var held = await files.LockAsync(context, cancellationToken);
        if (!files.IsSetUp)
        {
            await files.SetUpAsync(present => WriteAsync(context, arguments, files, present, cancellationToken));
            return SetUpResult.Ready;
        }

        var existing = files.Load();
        var wanted = Repairs ? KeepUnsetFlags(files, existing) : files;
        var result = await RepeatAsync(context, arguments, wanted, existing, cancellationToken);
        if (result != SetUpResult.Unchanged)
        {
            return result;
        }

        var state =
            $"{wanted.Node} is already a {MachineTokens.GetRole(existing.Node.Server)} of {existing.Node.Datacenter}";
        using var stopped = _starts.Value ? wanted.TryLockData() : null;
        if (stopped is not null)
        {
            context.Output.WriteLine($"{state}. Starting its agent.");
            return SetUpResult.Ready;
        }

        var reason = Repairs
            ? $"{state}, and needs no repair."
            : $"{state}, according to its files. If its agent does not work, use `praetor join -repair`.";
        CommandOutcome.Unchanged(reason).Print(context);
        return result;
    }

    /// <summary>The default of <c>-node</c> would rename a node that has another name than its host.</summary>
    private MachineFiles KeepUnsetFlags(MachineFiles files, AgentConfig existing) =>
        files with
        {
            Node = _node.IsSet ? files.Node : existing.Node.Name,
            DataDir = _dataDirectory.IsSet ? files.DataDir : existing.Node.DataDirectory,
            Bind = _bind.IsSet ? files.Bind : "",
        };

    private static string ResolveFullPath(GoFlag<string> directory) =>
        directory.Value.Length > 0
            ? HostPath.MakeAbsolute(directory.Value)
            : throw new CommandException($"-{directory.Name} cannot be empty.");
}
