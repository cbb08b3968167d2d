using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Files;
using Praetor.Foundation.Network;

namespace Praetor.Configuration;

/// <summary>
/// Loads a configuration by merging its sources in this order: list flags, files in command-line order, single-value
/// flags, and <c>-hcl</c> fragments. Later sources take precedence. The values from <c>auto_config</c>, and then the
/// defaults, fill in the rest.
/// </summary>
public static class AgentConfigLoader
{
    /// <summary>Loads and checks. Called at start, on reload and by <c>validate</c>.</summary>
    public static ConfigOutcome Load(ConfigInput input, IConfigFiles files, IHostNetwork network)
    {
        if (!ConfigInput.IsKnownFormat(input.Format))
        {
            return new ConfigOutcome(null, [new ConfigProblem(ConfigInput.UnknownFormat, "")], []);
        }

        var problems = new List<ConfigProblem>();
        var warnings = new List<string>(input.Warnings);
        var raw = new RawConfig();
        raw.Merge(input.Lists, AgentKeys.Schema);
        var sources = new SourceReader(files, input.Format, problems, warnings);
        foreach (var path in input.Paths)
        {
            foreach (var source in sources.Read(path))
            {
                raw.Merge(source, AgentKeys.Schema);
            }
        }

        raw.Merge(input.Scalars, AgentKeys.Schema);
        for (var at = 0; at < input.Fragments.Count; at++)
        {
            if (sources.Parse($"flags-hcl.{at}", input.Fragments[at], json: false) is { } fragment)
            {
                raw.Merge(fragment, AgentKeys.Schema);
            }
        }

        DeprecatedKeys.ApplyToMerged(raw);
        if (input.FromServers is { } values)
        {
            ServerValues.AddTo(raw, values);
        }

        // Stop here, because an unreadable source would cause misleading errors about missing values.
        if (problems.Count > 0)
        {
            return new ConfigOutcome(null, problems, warnings);
        }

        var config = ConfigBuild.Build(raw, input, network, problems, warnings);
        if (problems.Count == 0 && !input.DevMode)
        {
            problems.AddRange(DataDirectoryChecks.All(config.Node.DataDirectory, files));
        }

        return new ConfigOutcome(problems.Count == 0 ? config : null, problems, warnings);
    }

    /// <summary>
    /// The configuration that is in effect after a reload: the loaded values of the keys that reload, and the running
    /// values of all others. Otherwise a changed <c>node_name</c> or port would reach some parts of the agent and not
    /// its listeners and pools.
    /// </summary>
    /// <remarks>
    /// Unlike in Consul, an automatic reload keeps the verification of TLS as it is. A file that was emptied by
    /// accident would otherwise admit clients without a certificate.
    /// </remarks>
    public static ConfigOutcome Reloaded(
        AgentConfig running,
        AgentConfig loaded,
        IHostNetwork network,
        bool isAutomatic
    )
    {
        var raw = new RawConfig();
        foreach (var key in AgentKeys.Schema.Keys)
        {
            var stays = !key.IsReloadable || (isAutomatic && key.Path.Contains(".verify_", StringComparison.Ordinal));
            if ((stays ? running : loaded).Raw.Find(key) is { } value)
            {
                raw.Set(key, value.Value, value.Source);
            }
        }

        var problems = new List<ConfigProblem>();
        var input = new ConfigInput { DevMode = running.DevMode, RunningAddress = running.Addresses.Advertise };
        var built = ConfigBuild.Build(raw, input, network, problems, warnings: []);
        // The host's name or addresses may have changed since startup.
        var config = built with
        {
            Node = built.Node with { Name = running.Node.Name },
            Addresses = running.Addresses,
            Warnings = loaded.Warnings,
        };
        return new ConfigOutcome(problems.Count == 0 ? config : null, problems, loaded.Warnings);
    }
}
