using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Flags;

namespace Praetor.Configuration.Sources;

/// <summary>
/// The flags of the agent command: one for each key that declares one, and those that name files. Used once:
/// <see cref="Set"/> parses the command line, <see cref="Input"/> is the result.
/// </summary>
public sealed class AgentFlags
{
    private static readonly (string Name, ConfigKey Key)[] FormerNames =
    [
        ("join", JoinKeys.RetryJoin),
        ("join-wan", JoinKeys.RetryJoinWan),
        ("non-voting-server", NodeKeys.ReadReplica),
    ];

    private readonly GoFlag<bool> _dev;

    // -config-file and -config-dir share this list, because both accept files and directories and their order matters.
    private readonly List<string> _paths = [];
    private readonly GoFlag<string> _format;
    private readonly GoFlag<IReadOnlyList<string>> _fragments;
    private readonly RawConfig _lists = new();
    private readonly RawConfig _scalars = new();

    public AgentFlags()
    {
        _dev = Set.AddBool(
            "dev",
            false,
            "Runs a single server that keeps its state in memory. Use it only for development.",
            FlagWords.Strconv
        );
        Set.AddReader(
            "config-file",
            "value",
            "Loads this .hcl or .json configuration file. May be repeated.",
            TakePath
        );
        Set.AddReader(
            "config-dir",
            "value",
            "Loads all .hcl and .json files of this directory, sorted by name. May be repeated. By default, the "
                + "agent loads no directory.",
            TakePath
        );
        _format = Set.AddString(
            "config-format",
            "",
            "Parses every configuration file as hcl or as json, whatever its extension is."
        );
        _fragments = Set.AddList("hcl", "Settings in HCL, such as 'ports { grpc = 8502 }'. May be repeated.");
        foreach (var key in AgentKeys.Schema.Keys)
        {
            if (key.FlagName is { } name)
            {
                Declare(name, key);
            }
        }

        foreach (var (name, key) in FormerNames)
        {
            Declare(name, key);
        }
    }

    public GoFlagSet Set { get; } = new();

    /// <summary>The parsed command line. Valid after <see cref="Set"/> has parsed it.</summary>
    public ConfigInput Input =>
        new()
        {
            DevMode = _dev.Value,
            Paths = [.. _paths],
            Format = _format.Value,
            Fragments = _fragments.Value,
            Lists = _lists,
            Scalars = _scalars,
            Warnings =
            [
                .. from former in FormerNames
                where Set.Flags.Any(flag => flag.IsSet && flag.Name == former.Name)
                select $"The flag '-{former.Name}' is deprecated. Use '-{former.Key.FlagName}' instead.",
            ],
        };

    private string? TakePath(string path)
    {
        _paths.Add(path);
        return null;
    }

    private void Declare(string name, ConfigKey key)
    {
        string? Take(string text)
        {
            var errors = new DecodeErrors();
            var value = key.DecodeFlag(text, errors);
            if (value is null)
            {
                Invariant.Check(errors.WrongValues.Count == 1, "a flag that is rejected says why");
                return errors.WrongValues[0];
            }

            // The items of a list come before those of files, but the pairs of a map override those of files.
            (key is ConfigKey<IReadOnlyList<string>> ? _lists : _scalars).Add(key, value, "-" + name);
            return null;
        }

        Set.AddReader(
            name,
            key is ConfigKey<bool> ? ""
                : key.Collects ? "value"
                : key.TypeName,
            FormatHelp(key),
            Take
        );
    }

    /// <summary>The key's help with its default, unless the help already explains the default.</summary>
    private static string FormatHelp(ConfigKey key) =>
        key.DefaultText is "" or "false" || key.Help.Contains("The default", StringComparison.Ordinal)
            ? key.Help
            : $"{key.Help} The default is {key.DefaultText.TrimEnd('.')}.";
}
