using Praetor.Apply;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Configuration.Build;
using Praetor.Demo;
using Praetor.Machines;
using Praetor.Migration;
using Praetor.Model.Machines;
using Praetor.Platform.Files;
using Praetor.Platform.Login;
using Praetor.Platform.Network;
using Praetor.Platform.ObjectStores;
using Praetor.Platform.Storage;
using Praetor.Processes.Children;
using Praetor.Processes.Self;

namespace Praetor.Commands;

/// <summary>
/// Lists the executable's commands, and connects them to the standard streams. Client commands must start fast, so this
/// class must not load the server, the agent or Kestrel unless the command needs them.
/// </summary>
internal static class CommandLine
{
    public static CommandTable CreateTable() =>
        Cli.Commands.With([
            new CommandEntry("agent", "Runs an agent", () => new AgentCommand()),
            new CommandEntry("apply", "Makes the cluster match a directory", () => new ApplyCommand()),
            new CommandEntry(
                "connect proxy",
                "Runs the built-in proxy as a sidecar or gateway",
                () => new ProxyCommand()
            ),
            new CommandEntry("demo", "Runs a local demo cluster with a sample application", () => new DemoCommand()),
            new CommandEntry("diff", "Compares a directory with the cluster", () => new DiffCommand()),
            new CommandEntry(
                "export",
                "Writes the cluster's configuration into a directory",
                () => new ExportCommand()
            ),
            new CommandEntry("init", "Sets up the first server of a secure cluster", () => new InitCommand()),
            new CommandEntry("machine ca finish", "Lets this node trust only the new CA", () => new CAFinishCommand()),
            new CommandEntry("machine ca new", "Creates the next CA and its recovery key", () => new CANewCommand()),
            new CommandEntry("machine ca trust", "Lets this node trust both CAs", () => new CATrustCommand()),
            new CommandEntry("machine ca use", "Lets this server use the new CA", () => new CAUseCommand()),
            new CommandEntry("machine join", "Sets up this machine with a join token", () => new MachineJoinCommand()),
            new CommandEntry(
                "migrate check",
                "Lists what would break or change on Praetor",
                () => new MigrateCheckCommand(new ConfigFiles(), new MachineNetwork())
            ),
            new CommandEntry("registrator", "Registers the services of containers", () => new RegistratorCommand()),
            new CommandEntry("settings dns", "Sets what DNS may read", () => new SettingsDnsCommand()),
            new CommandEntry(
                "template",
                "Renders files from templates and keeps them up to date",
                () => new TemplateCommand()
            ),
            new CommandEntry("validate", "Validates agent configuration files", () => new ValidateCommand()),
        ]);

    public static async Task<int> RunAsync(string[] args)
    {
        var context = CreateContext();
        if (OwnProcess.FindChangedArgument(args) is >= 0 and var index)
        {
            // The message omits the argument, which may be a secret.
            context.Error.Log(
                $"Error: Argument {index + 1} is not valid UTF-8. Convert it with iconv, or pass binary data in a file."
            );
            return ExitCodes.Failure;
        }

        try
        {
            // Ctrl-C terminates the process, as with Consul's CLI. The agent installs its own signal handlers.
            return await new CommandRunner(CreateTable()).RunAsync(
                context,
                ExpandAliases(args),
                CancellationToken.None
            );
        }
        catch (OutputException failure)
        {
            context.Error.Flush();
            if (failure.IsBrokenPipe)
            {
                SignalDispositions.RaiseBrokenPipe();
            }

            context.Error.Log($"Error writing to standard output: {failure.Message}");
            return ExitCodes.Failure;
        }
    }

    private static CommandContext CreateContext() =>
        new()
        {
            Output = Wrap(StandardStreams.OpenResults(), StandardStreams.IsOutputTerminal),
            Error = Wrap(StandardStreams.OpenDiagnostics(), StandardStreams.IsErrorTerminal),
            Input = StandardStreams.OpenInput(),
            Environment = Environment.GetEnvironmentVariable,
            Program = Environment.ProcessPath ?? "consul",
            Name = OwnProcess.ReadName() == "consul" ? "consul" : "praetor",
            Clock = TimeProvider.System,
            OnEndSignal = static ended => new EndSignals(ended),
            LockHostAsync = CommandLocks.LockHostAsync,
            CreateAwsBearerToken = AwsBearerToken.CreateAsync,
            CreateBackupStore = BackupStores.Create,
            SyncFile = DurableWrites.SyncFile,
            IsAgentKey = static name => ConfigValidation.IsAgentKey(name),
            HandOver = ProcessHandOver.Run,
            ExpandAddress = static text =>
                new AddressTemplates(new MachineNetwork()).TryExpand(text, out var expanded, out var fault)
                    ? expanded
                    : throw new FormatException(fault),
        };

    private static CommandOutput Wrap(Stream stream, bool isTerminal) =>
        new(new BufferedStream(stream))
        {
            // Without TERM, as in a Windows console, escape sequences may be unsupported.
            IsTerminal = isTerminal && Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb"),
            EscapesControls = isTerminal,
            AllowsColour = Environment.GetEnvironmentVariable("NO_COLOR") is null or "",
        };

    /// <summary>
    /// Selects the command if the executable is named <c>registrator</c> or <c>consul-template</c>. Also maps <c>join
    /// -</c> and <c>join TOKEN</c> to <c>machine join</c>.
    /// </summary>
    private static string[] ExpandAliases(string[] args) =>
        OwnProcess.ReadName() switch
        {
            "registrator" => ["registrator", .. args],
            "consul-template" => ["template", .. args],
            _ when args is ["join", ..]
                    && args.Any(static it => it == "-" || it.StartsWith(JoinToken.Prefix, StringComparison.Ordinal)) =>
            [
                "machine",
                .. args,
            ],
            _ => args,
        };
}
