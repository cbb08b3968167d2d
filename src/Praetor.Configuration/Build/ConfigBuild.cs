using System.Globalization;
using Praetor.Configuration.Definitions;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Build;

/// <summary>
/// Builds an <see cref="AgentConfig"/> from the values of all keys: 1. every value is parsed, so that each invalid one
/// is reported;
/// 2. the records are read; 3. what depends on several keys is filled in; 4. the whole is checked.
/// </summary>
internal static class ConfigBuild
{
    /// <summary>Adds every error to <paramref name="problems"/>. The result is valid only if none was added.</summary>
    public static AgentConfig Build(
        RawConfig raw,
        ConfigInput input,
        IHostNetwork network,
        List<ConfigProblem> problems,
        List<string> warnings
    )
    {
        CheckEachKey(raw, problems);
        warnings.AddRange(IgnoredKeys.Warnings(raw));
        warnings.AddRange(raw.DescribeReplacements());

        var read = new ConfigReader(raw, input.DevMode, new AddressTemplates(network));
        var later = new List<ConfigProblem>();
        var config = ReadParts(raw, read, input, network, (problems, later), warnings);
        problems.AddRange(read.Errors.Select(error => new ConfigProblem(error, "")).Where(IsNew(problems)));

        // An invalid value was replaced by its default: further errors could name values that no file has.
        if (problems.Count == 0)
        {
            problems.AddRange(ConfigChecks.All(config));
            problems.AddRange(DefinitionBuild.Rejections(config));
            problems.AddRange(CAConversion.Validate(raw.Get(ConnectKeys.CaConfig)));
            problems.AddRange(later);
        }

        for (var at = 0; at < problems.Count; at++)
        {
            problems[at] = WithSource(problems[at], raw);
        }

        warnings.AddRange(read.Warnings);
        warnings.AddRange(
            ConfigWarnings.All(config).Concat(TlsChecks.Warn(config)).Concat(AutoConfigChecks.Warnings(config))
        );
        warnings.AddRange(DefinitionBuild.Warnings(config));
        warnings.AddRange(IgnoredKeys.WarnAboutOtherRole([PerformanceKeys.RpcEnableStreaming], config));

        // Only the agent warns about the remaining keys of the other role, because validate does not see the -server
        // flag. The key above is an exception, because Consul's validate warns about it.
        return AfterBootstrap(config) with
        {
            Warnings =
            [
                .. warnings.Union(
                    IgnoredKeys.WarnAboutOtherRole(AgentKeys.Schema.Keys, config),
                    StringComparer.Ordinal
                ),
                .. IgnoredKeys.WithoutAcl(config),
            ],
        };
    }

    /// <param name="found">
    /// The first list receives errors in values. The second receives errors in watches and config entries, which are
    /// reported only if the first list is empty.
    /// </param>
    private static AgentConfig ReadParts(
        RawConfig raw,
        ConfigReader read,
        ConfigInput input,
        IHostNetwork network,
        (List<ConfigProblem>, List<ConfigProblem>) found,
        List<string> warnings
    )
    {
        var (problems, later) = found;
        var node = Node(read, network);
        var ports = PortsConfig.Read(read);
        ports = ports with { GrpcTls = read.IsSet(PortsKeys.GrpcTls) || !node.Server ? ports.GrpcTls : 8503 };
        return new AgentConfig
        {
            DevMode = read.DevMode,
            Node = node,
            Ports = ports,
            Addresses = new AddressBuild(read, input, ports, network, problems).Build(),
            Join = new JoinConfig(read),
            Acl = AclConfig.Read(read),
            Audit = AuditConfig.Read(read, problems, warnings),
            Journal = JournalBuild.Read(read, problems),
            Backups = BackupBuild.Read(read, problems),
            BackupCredentials = BackupBuild.ReadCredentials(read),
            TakesBackups = read.Get(BackupKeys.Enabled),
            Tls = TlsBuild.Read(read),
            Encryption = EncryptionConfig.Read(read),
            AutoEncrypt = new AutoEncryptConfig(read),
            Machines = new MachinesConfig(read),
            AutoConfig = AutoConfigConfig.Read(read),
            Dns = DnsConfig.Read(read),
            Http = HttpConfig.Read(read),
            Limits = LimitsConfig.Read(read),
            Performance = PerformanceConfig.Read(read),
            Raft = RaftConfig.Read(read),
            Gossip = GossipConfig.Read(read),
            Autopilot = new AutopilotSeed(read),
            Connect = Connect(read),
            Ui = UiConfig.Read(read),
            Logging = Logging(read),
            Telemetry = TelemetryConfig.Read(read),
            Checks = Checks(read),
            Internal = new InternalConfig(read),
            Services = [.. raw.Get(DefinitionKeys.Services).Select(ServiceConversion.ToDefinition)],
            CheckDefinitions = [.. raw.Get(DefinitionKeys.Checks).Select(CheckConversion.ToDefinition)],
            Watches = WatchConversion.ToDefinitions(raw.Get(DefinitionKeys.Watches), later, warnings),
            BootstrapEntries = BootstrapEntries.Read(raw.Get(ConnectKeys.BootstrapEntries), later),
            Warnings = warnings,
            Raw = raw,
        };
    }

    /// <summary>Reports all values that cannot be parsed, such as durations, in one message as Consul does.</summary>
    private static void CheckEachKey(RawConfig raw, List<ConfigProblem> problems)
    {
        var wrong = new List<string>();
        var (firstKey, firstSource) = ("", "");
        foreach (var key in AgentKeys.Schema.Keys.Where(key => key.Standing != KeyStanding.Internal))
        {
            if (raw.Find(key) is { } value && key.Validate(value.Value) is { } error)
            {
                (firstKey, firstSource) = wrong.Count == 0 ? (key.Path, value.Source) : (firstKey, firstSource);
                wrong.Add($"{key.Path}: {error}");
            }
        }

        foreach (var (service, ttl) in raw.Get(DnsKeys.ServiceTtl))
        {
            ValueKinds.Duration.Parse(ttl, out var error);
            if (error is not null)
            {
                wrong.Add($"{DnsKeys.ServiceTtl.Path}[{GoQuote.Quote(service)}]: {error}");
            }
        }

        wrong.AddRange(DefinitionBuild.Unbuildable(raw));
        if (wrong.Count > 0)
        {
            problems.Add(new ConfigProblem(MultiError.Format(wrong), firstKey) { Source = firstSource });
        }
    }

    private static ConfigProblem WithSource(ConfigProblem problem, RawConfig raw) =>
        problem.Source.Length == 0 && raw.Find(problem.Key) is { } value
            ? problem with
            {
                Source = value.Source,
            }
            : problem;

    private static Func<ConfigProblem, bool> IsNew(List<ConfigProblem> problems) =>
        problem => !problems.Exists(known => known.Text.Contains(problem.Text, StringComparison.Ordinal));

    private static NodeConfig Node(ConfigReader read, IHostNetwork network)
    {
        var node = new NodeConfig(read);
        var datacenter = node.Datacenter.ToLowerInvariant();
        return node with
        {
            Name = (node.Name.Length > 0 ? node.Name : network.HostName).Trim(),
            Id = node.Id.ToLowerInvariant(),
            Datacenter = datacenter,
            Zone = node.Region.Length > 0 ? node.Zone : "",
            PrimaryDatacenter =
                node.PrimaryDatacenter.Length == 0 ? datacenter : node.PrimaryDatacenter.ToLowerInvariant(),
            LeaveOnTerminate = read.IsSet(NodeKeys.LeaveOnTerminate) ? node.LeaveOnTerminate : !node.Server,
            SkipLeaveOnInterrupt = read.IsSet(NodeKeys.SkipLeaveOnInterrupt) ? node.SkipLeaveOnInterrupt : node.Server,
        };
    }

    /// <summary>
    /// Enables the service mesh if <c>auto_encrypt.allow_tls</c> is set, because issuing certificates needs it.
    /// </summary>
    private static ConnectConfig Connect(ConfigReader read)
    {
        var connect = ConnectConfig.Read(read);
        return connect with { Enabled = connect.Enabled || read.Get(AutoEncryptKeys.AllowTls) };
    }

    private static LoggingConfig Logging(ConfigReader read)
    {
        var logging = new LoggingConfig(read);
        return logging with { Level = logging.Level.ToUpper(CultureInfo.InvariantCulture) };
    }

    private static ChecksConfig Checks(ConfigReader read)
    {
        var checks = new ChecksConfig(read);
        return checks with
        {
            EnableLocalScripts = read.IsSet(CheckKeys.EnableLocalScripts)
                ? checks.EnableLocalScripts
                : checks.EnableScripts,
        };
    }

    /// <summary>Expecting one server is the same as bootstrapping.</summary>
    private static AgentConfig AfterBootstrap(AgentConfig config) =>
        config.Node.BootstrapExpect == 1
            ? config with
            {
                Node = config.Node with { Bootstrap = true, BootstrapExpect = 0 },
            }
            : config;
}
