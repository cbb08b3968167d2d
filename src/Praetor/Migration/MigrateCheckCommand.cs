using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.Migration.Findings;
using Praetor.Platform.Tls;

namespace Praetor.Migration;

/// <summary>
/// Lists what would break or behave differently if a running Consul cluster were migrated to Praetor:
/// <c>migrate check</c>.
/// </summary>
internal sealed class MigrateCheckCommand : ApiCommand
{
    private readonly ReadableFiles _files;
    private readonly IHostNetwork _network;
    private readonly TableFormat _format;
    private readonly GoFlag<IReadOnlyList<string>> _fragments;
    private readonly GoFlag<ulong> _memory;

    public MigrateCheckCommand(IConfigFiles files, IHostNetwork network)
        : base(HttpFlagKinds.Client)
    {
        _files = new ReadableFiles(files);
        _network = network;
        _format = new TableFormat(Flags);
        _memory = Flags.AddUnsigned(
            "server-memory-mb",
            0,
            "The memory limit of each server, in MiB. With this option, the command downloads a snapshot and checks "
                + "that the state fits into the default quota of such servers."
        );
        _fragments = Flags.AddList(
            "hcl",
            "A setting in HCL, such as 'datacenter = \"dc2\"'. Use this option for a setting that the agent gets "
                + "from a command-line flag instead of from its files. You can repeat this option."
        );
    }

    protected override string Usage => "praetor migrate check [options] [FILE_OR_DIRECTORY...]";

    protected override string Description =>
        """
            Lists what would break or behave differently if this Consul cluster ran Praetor, with a remedy for each finding.
            The command changes nothing. It reads the datacenter of a running Consul agent through the HTTP API, and
            it reads the agent's configuration files if you name them.

            With ACLs, use a management token. With a weaker token, the command lists what it could not check.

            The exit code is 0 if everything was checked and nothing would break, and 1 if the command could not run.
            It is 2 if some checks were not possible, and 3 if something would break. If both apply, it is 3.

                $ praetor migrate check /etc/consul.d
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var local = arguments.Count > 0 || _fragments.Value.Count > 0 ? LoadFiles(arguments) : null;
        return await RequestAsync(
            context,
            "Error reading the Consul cluster",
            async client =>
            {
                var cluster = await new ClusterReader(client.Transport, context.Clock, cancellationToken).ReadAsync();
                var findings = MigrationCheck.Run(cluster, local, JoinDiscovery.Validate);
                var memory = int.CreateSaturating(_memory.Value);
                if (
                    memory > 0
                    && await StateSizeCheck.RunAsync(client.Snapshots, memory, cancellationToken) is { } size
                )
                {
                    findings = [.. findings.Append(size).OrderBy(static it => it.Severity)];
                }

                var report = new MigrationReport(findings, hasFiles: arguments.Count > 0);
                if (_format.IsJson)
                {
                    report.WriteJson(context.Output);
                }
                else
                {
                    report.WriteText(context.Output);
                }

                return report.ExitCode;
            }
        );
    }

    private LocalInventory LoadFiles(IReadOnlyList<string> paths)
    {
        foreach (var path in paths)
        {
            // A flag after the first path would be taken for a path. The error must not quote it, because it can be
            // -token.
            if (path.StartsWith('-'))
            {
                throw new CommandException("Put all options before the first file or directory.");
            }

            if (_files.Examine(path, out var reason) == ConfigPathKind.Unreadable)
            {
                throw Unreadable(path, reason);
            }
        }

        var outcome = AgentConfigLoader.Load(
            new ConfigInput
            {
                Paths = paths,
                Fragments = _fragments.Value,
                IsOnlyValidated = true,
            },
            _files,
            _network
        );
        return new LocalInventory(
            paths.Count > 0 ? string.Join(", ", paths) : "-hcl",
            outcome,
            outcome.Config is { } config ? ValidateTlsFiles(config) : null
        );
    }

    private static string? ValidateTlsFiles(AgentConfig config)
    {
        try
        {
            _ = TlsProfiles.Load(config.Tls);
            return null;
        }
        catch (TlsFileException unusable)
        {
            return unusable.Message;
        }
    }

    private static CommandException Unreadable(string path, string reason) =>
        new(
            $"Error reading the configuration in {path}: {reason}. Check the path, and run the command as the agent's user."
        );

    /// <summary>
    /// Stops the command if the user cannot read a file. The loader would otherwise report the file as a configuration
    /// that Praetor rejects.
    /// </summary>
    private sealed class ReadableFiles(IConfigFiles files) : IConfigFiles
    {
        public ConfigPathKind Examine(string path, out string reason) => files.Examine(path, out reason);

        public string ResolveLinks(string path) => files.ResolveLinks(path);

        public IReadOnlyList<string> List(string directory, out string reason) =>
            files.List(directory, out reason) ?? throw Unreadable(directory, reason);

        public string Read(string path, out string reason) =>
            files.Read(path, out reason) ?? throw Unreadable(path, reason);
    }
}
