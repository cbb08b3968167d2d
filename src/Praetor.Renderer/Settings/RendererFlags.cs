using System.Text.RegularExpressions;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Renderer.Settings;

/// <summary>The command line: the flags of the settings, and those that choose what the process does.</summary>
internal sealed partial class RendererFlags
{
    private readonly GoFlagSet _set = new();
    private readonly GoFlag<IReadOnlyList<string>> _configPaths;
    private readonly GoFlag<bool> _once;
    private readonly GoFlag<bool> _dry;
    private readonly GoFlag<bool> _diff;
    private readonly GoFlag<bool> _parseOnly;
    private readonly GoFlag<bool> _check;
    private readonly GoFlag<bool>[] _version;

    public RendererFlags()
    {
        _configPaths = _set.AddList(
            "config",
            "A configuration file, or a directory of configuration files. May be repeated."
        );
        _once = _set.AddBool("once", false, "Renders each template once, runs the commands, and exits.");
        _dry = _set.AddBool(
            "dry",
            false,
            "Prints the rendered templates instead of writing them, and does not run their commands."
        );
        _diff = _set.AddBool("diff", false, "Works like -dry, but prints only the lines that would change.");
        _parseOnly = _set.AddBool(
            "parse-only",
            false,
            "Executes each template once without data, and exits. A template that has no queries is written to "
                + "its destination."
        );
        _check = _set.AddBool(
            "check",
            false,
            "Parses the templates and lists their initial queries, without contacting an agent or changing a file."
        );
        _version =
        [
            _set.AddBool("v", false, "Prints the version."),
            _set.AddBool("version", false, "Prints the version."),
        ];
        Add(
            "template",
            "in[:out[:command]]",
            "The template file, the destination file, and an optional command to run when the destination "
                + "changes. May be repeated.",
            AddTemplate
        );
        Add(
            "consul-auth",
            "user[:password]",
            "The credentials for HTTP basic authentication, if a reverse proxy is in front of the agent.",
            SetCredentials
        );
        var byName = SettingTable
            .Global.SelectMany(
                static it => it.Flags.Split(' ', StringSplitOptions.RemoveEmptyEntries),
                static (setting, name) => (setting, name)
            )
            .GroupBy(static it => it.name, static it => it.setting);
        foreach (var settings in byName)
        {
            var first = settings.First();
            var kind = first.Kind == SettingKind.Boolean ? "" : first.Kind.ToString().ToLowerInvariant();
            var help = FormatHelp(first);
            Add(settings.Key, kind, help, text => settings.ToList().ForEach(it => Values.Set(it.Key, it.Parse(text))));
        }
    }

    public IReadOnlyList<GoFlag> All => _set.Flags;

    /// <summary>The settings and templates from the command line.</summary>
    public SettingValues Values { get; } = new(SettingTable.Global);

    public IReadOnlyList<string> ConfigPaths => _configPaths.Value;

    public bool IsOnce => _once.Value;

    public bool IsDry => _dry.Value || _diff.Value;

    public bool ShowsDiff => _diff.Value;

    public bool IsParseOnly => _parseOnly.Value;

    public bool IsCheck => _check.Value;

    public bool ShowsVersion => _version.Any(static flag => flag.Value);

    /// <summary>Reads the line; to be called once.</summary>
    /// <exception cref="RendererException">A flag is invalid, or there is a positional argument.</exception>
    public void Parse(IReadOnlyList<string> line)
    {
        if (_set.Parse(line) != FlagOutcome.Parsed)
        {
            throw new RendererException(_set.Error, ExitCode.BadFlags);
        }

        if (_set.Arguments.Count > 0)
        {
            throw new RendererException(
                $"cli: extra args: [{string.Join(' ', _set.Arguments.Select(GoQuote.Quote))}]",
                ExitCode.BadFlags
            );
        }
    }

    private static string FormatHelp(Setting setting) =>
        setting switch
        {
            { Default.Length: > 0 } => $"{setting.Help} The default is {setting.Default}.",
            { Kind: SettingKind.Integer or SettingKind.Duration } => $"{setting.Help} The default is 0.",
            _ => setting.Help,
        };

    private void Add(string name, string kind, string help, Action<string> take) =>
        _set.AddReader(
            name,
            kind,
            help,
            text =>
            {
                try
                {
                    take(text);
                    return null;
                }
                catch (FormatException wrong)
                {
                    return wrong.Message;
                }
            }
        );

    private void AddTemplate(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            throw new FormatException("template: cannot be empty");
        }

        var (parts, template) = (TemplateParts().Match(text).Groups, new SettingValues(SettingTable.OfTemplate));
        template.Set("source", parts[1].Value);
        template.Set("destination", parts[2].Value);
        template.Set("command", new[] { parts[3].Value });
        Values.Templates.Add(template);
    }

    private void SetCredentials(string text)
    {
        var parts = text.Split(':', 2);
        Values.Set("consul.auth.username", parts[0]);
        Values.Set("consul.auth.password", parts.Length > 1 ? parts[1] : "");
    }

    // A single letter before a colon is a Windows drive.
    [GeneratedRegex("^((?:[A-Za-z]:)?[^:]*):?((?:[A-Za-z]:)?[^:]*):?(.*)", RegexOptions.Singleline)]
    private static partial Regex TemplateParts();
}
