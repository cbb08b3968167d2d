using Praetor.Foundation.Text;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Commands;

/// <summary>A command that the operator gave, and the rules for its environment.</summary>
/// <param name="Words">One line, or a program and its arguments; not empty.</param>
/// <param name="Timeout">Zero for none.</param>
/// <param name="Block">The settings that have the command's <c>exec.env</c>.</param>
internal sealed record CommandSettings(IReadOnlyList<string> Words, TimeSpan Timeout, SettingValues Block)
{
    private static readonly string[] EnvironmentLists = ["exec.env.allowlist", "exec.env.denylist", "exec.env.custom"];

    /// <summary>A line of several words runs in a shell; one word and a list run directly.</summary>
    public bool UsesShell => Words is [var line] && line.Any(char.IsWhiteSpace);

    /// <summary>Returns null if the command is empty.</summary>
    public static CommandSettings? Create(string[] words, TimeSpan timeout, SettingValues block) =>
        words.Length == 0 || string.IsNullOrWhiteSpace(words[0])
            ? null
            : new([words[0].Trim(), .. words[1..]], timeout, block);

    /// <summary>Builds the command's environment from the inherited variables.</summary>
    /// <param name="variables">The inherited variables, which are modified in place.</param>
    /// <param name="exported">
    /// The variables that tell the command how to reach Consul and Vault. The filters apply only to the credentials
    /// among them.
    /// </param>
    public void Apply(IDictionary<string, string?> variables, IReadOnlyDictionary<string, string> exported)
    {
        var (allowed, denied) = (Block.List("exec.env.allowlist"), Block.List("exec.env.denylist"));
        var isPristine = Block.Truth("exec.env.pristine");
        bool IsHidden(string name) =>
            isPristine
            || (allowed.Length > 0 && !NamePatterns.MatchAny(allowed, name))
            || NamePatterns.MatchAny(denied, name);

        foreach (var name in variables.Keys.Where(IsHidden).ToList())
        {
            variables.Remove(name);
        }

        foreach (
            var (name, value) in exported.Where(it => !(ExportedVariables.IsCredential(it.Key) && IsHidden(it.Key)))
        )
        {
            variables[name] = value;
        }

        foreach (var pair in Block.List("exec.env.custom").Select(static text => text.Split('=', 2)))
        {
            variables[pair[0]] = pair.Length > 1 ? pair[1] : "";
        }
    }

    /// <summary>Returns a text that is equal for commands with the same words and the same environment.</summary>
    public string FormatWithEnvironment() =>
        string.Join(
            '\n',
            [
                ToString(),
                Block.Truth("exec.env.pristine"),
                .. EnvironmentLists.Select(key => string.Join(' ', Block.List(key).Select(GoQuote.QuoteWhole))),
            ]
        );

    /// <summary>The quoted words, for logs and errors.</summary>
    public override string ToString() => $"[{string.Join(' ', Words.Select(GoQuote.Quote))}]";
}
