using Praetor.Configuration.Keys;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Files;
using Praetor.Foundation.Network;

namespace Praetor.Configuration;

/// <summary>Validates configuration files for the command <c>validate</c>; starts nothing.</summary>
/// <param name="IsValid">Whether an agent would start with them.</param>
/// <param name="Output">Lines for standard output.</param>
/// <param name="Errors">Messages for standard error. The caller adds a line break to each.</param>
public sealed record ConfigValidation(bool IsValid, IReadOnlyList<string> Output, IReadOnlyList<string> Errors)
{
    /// <summary>Validates files and directories as if they were given to the agent in this order.</summary>
    /// <param name="format"><c>hcl</c>, <c>json</c>, or empty to use each file's extension.</param>
    /// <param name="quiet">Whether to print nothing if the configuration is valid.</param>
    public static ConfigValidation Run(
        IReadOnlyList<string> paths,
        string format,
        bool quiet,
        IConfigFiles files,
        IHostNetwork network
    )
    {
        if (paths.Count == 0)
        {
            return Rejected("Must specify at least one config file or directory");
        }

        if (!ConfigInput.IsKnownFormat(format))
        {
            return Rejected(ConfigInput.UnknownFormat);
        }

        var input = new ConfigInput
        {
            Paths = paths,
            Format = format,
            IsOnlyValidated = true,
        };
        var outcome = AgentConfigLoader.Load(input, files, network);
        return outcome.Config is null ? Rejected($"Config validation failed: {outcome.ErrorText}")
            : quiet ? new ConfigValidation(true, [], [])
            : new ConfigValidation(true, ["Configuration is valid!"], outcome.Warnings);
    }

    /// <summary>Whether an agent accepts this key at the top level of a file.</summary>
    public static bool IsAgentKey(string name) => AgentKeys.Schema.Has(name);

    private static ConfigValidation Rejected(string error) => new(false, [], [error]);
}
