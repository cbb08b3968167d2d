using System.Text.RegularExpressions;
using Praetor.Cli.Running;
using Praetor.Commands;
using Praetor.TestKit.Documentation;
using Xunit;

namespace Praetor.Tests.Commands;

/// <summary>
/// Generates the command reference from the help texts, so that the pages and <c>-help</c> cannot differ.
/// </summary>
public sealed partial class CommandReferenceTests
{
    private const string Notice =
        "<!-- Generated from the help texts. Do not edit. To update it, run Praetor.Tests with PRAETOR_WRITE_DOCS=1. -->";
    private const string HttpTitle = "HTTP API Options";
    private const string ExampleIndentation = "      ";

    private static readonly CommandTable Table = CommandLine.CreateTable();

    // Without one of these flags, there is no value or no limit, or a stored value stays as it is.
    private static readonly string[] NumbersWithoutDefault =
    [
        "envoy-ready-bind-port",
        "expires-ttl",
        "last-contact-threshold",
        "max-token-ttl",
        "max-trailing-logs",
        "min-quorum",
        "modify-index",
        "port",
        "proxy-inbound-port",
        "server-memory-mb",
        "server-stabilization-time",
        "since",
        "try",
    ];

    [Fact]
    public void The_overview_is_up_to_date()
    {
        var commands = Table.Below("").Select(it => $"| [`{it.Name}`](commands/{it.Name}.md) | {it.Synopsis}. |");
        var httpFlags = AllBelow("")
            .SelectMany(it => ParseHelp(it).HttpFlags)
            .Distinct()
            .OrderBy(it => it.Name, StringComparer.Ordinal);
        var page = $"""
            {Notice}

            # Commands

            This page lists the commands of the `praetor` executable. To read the same help in a terminal, add `-help` to a command, for example `praetor kv get -help`.

            - Put flags after the name of the command and before its arguments, for example `praetor kv get -recurse app/`.
            - The forms `-flag value`, `-flag=value` and `--flag=value` are equivalent.
            - A flag that is listed without a value is a boolean. To turn it off, write `-flag=false`.
            - A duration needs a unit, such as `500ms`, `10s`, `5m` or `72h`.

            | Command | Description |
            | --- | --- |
            {string.Join('\n', commands)}

            ## HTTP API flags

            Most commands send requests to the HTTP API of an agent. These flags select the agent and the credentials. The page of each command says which of these flags the command accepts.

            {FormatTable(httpFlags)}

            """;

        ReferencePage.Verify("commands.md", page.ReplaceLineEndings("\n"));
    }

    [Fact]
    public void Each_top_level_command_has_an_up_to_date_page()
    {
        foreach (var command in Table.Below(""))
        {
            var blocks = AllBelow(command.Name).Prepend(command).SelectMany(RenderSection).Prepend(Notice);
            ReferencePage.Verify($"commands/{command.Name}.md", string.Join("\n\n", blocks) + "\n");
        }

        var pages = Directory.GetFiles(ReferencePage.GetPath("commands")).Select(Path.GetFileNameWithoutExtension);
        Assert.Empty(pages.Except(Table.Below("").Select(it => it.Name)));
    }

    [Fact]
    public void Each_command_documents_its_flags_and_has_an_example_with_valid_flags() =>
        Assert.All(
            Runnable(),
            command =>
            {
                var help = ParseHelp(command);
                var declared = command.Make().FlagNames.ToList();
                var examples = string.Join('\n', help.Paragraphs.Where(IsExample));
                var used = UsedFlag().Matches(examples).SelectMany(it => it.Groups["name"].Captures);

                Assert.Empty(declared.Except(help.OwnFlags.Concat(help.HttpFlags).Select(it => it.Name)));
                Assert.Contains($"$ praetor {command.Name}", examples, StringComparison.Ordinal);
                Assert.Empty(used.Select(it => it.Value).Except(declared));
            }
        );

    [Fact]
    public void Each_help_shows_its_own_flags_then_its_examples_and_the_connection_flags_last() =>
        Assert.All(
            Runnable(),
            command =>
            {
                var help = ParseHelp(command);
                var blocks = command.Make().Help.TrimEnd().Split("\n\n").Skip(1).ToList();
                string[] titles =
                [
                    help.OwnFlags.Count > 0 ? "Command Options" : "",
                    "Examples",
                    help.HttpFlags.Count > 0 ? HttpTitle : "",
                ];

                Assert.Equal(titles.Where(it => it.Length > 0), blocks.Where(it => !it.StartsWith(' ')));
                Assert.Equal(blocks.IndexOf("Examples") + 1, blocks.FindIndex(IsExample));
                Assert.DoesNotContain(help.OwnFlags, it => it.Name == "http-addr");
            }
        );

    [Fact]
    public void Each_number_duration_and_agent_directory_gives_its_default()
    {
        var silent =
            from command in Runnable()
            from flag in ParseHelp(command).OwnFlags
            where NeedsDefault(flag) && !flag.Description.Contains(" default", StringComparison.Ordinal)
            select $"{command.Name} -{flag.Name}";

        Assert.Empty(silent);
    }

    [Theory]
    [InlineData("agent", "http-port", "The default is 8500.")]
    [InlineData("agent", "domain", "The default is consul.")]
    [InlineData("agent", "grpc-tls-port", "The default on servers is 8503. -1 disables the listener.")]
    [InlineData("connect envoy", "admin-access-log-path", "The default is /dev/null.")]
    [InlineData("init", "config-dir", "The default is /etc/consul.d.")]
    [InlineData("machine join", "data-dir", "The default is /opt/consul.")]
    [InlineData("machine invite", "ttl", "The default is 1h0m0s.")]
    public void The_help_of_a_flag_ends_with_its_default(string command, string flag, string expected)
    {
        var flags = ParseHelp(Named(command)).OwnFlags;

        Assert.EndsWith(expected, flags.Single(it => it.Name == flag).Description, StringComparison.Ordinal);
    }

    [Fact]
    public void The_help_of_join_names_each_flag_that_goes_with_a_join_token()
    {
        var text = string.Join(' ', ParseHelp(Named("join")).Paragraphs);
        var named = UsedFlag().Matches(text).SelectMany(it => it.Groups["name"].Captures).Select(it => it.Value);

        Assert.Equal(Named("machine join").Make().FlagNames, named);
    }

    [Theory]
    [InlineData("Such as 'node_name = \"a\"'.", "Such as `'node_name = \"a\"'`.")]
    [InlineData("Run \"praetor kv get a_b\" first.", "Run `\"praetor kv get a_b\"` first.")]
    [InlineData("The agent's log_level, or the servers' level.", "The agent's `log_level`, or the servers' level.")]
    [InlineData("Use \"a\" for node_name or \"b\".", "Use \"a\" for `node_name` or \"b\".")]
    public void A_quoted_example_with_an_underscore_becomes_code_as_a_whole(string help, string expected) =>
        Assert.Equal(expected, FormatProse(help));

    private static bool NeedsDefault(Flag flag) =>
        flag.Name is "config-dir" or "data-dir"
        || (
            flag.Value is "=<int>" or "=<uint>" or "=<integer>" or "=<float>" or "=<duration>"
            && !NumbersWithoutDefault.Contains(flag.Name)
            && !flag.Description.StartsWith("Has no effect", StringComparison.Ordinal)
        );

    private static CommandEntry Named(string name) => AllBelow("").Single(it => it.Name == name);

    private static IEnumerable<CommandEntry> Runnable() => AllBelow("").Where(it => !Table.Below(it.Name).Any());

    private static IEnumerable<CommandEntry> AllBelow(string group) =>
        Table.Below(group).SelectMany(it => AllBelow(it.Name).Prepend(it));

    private static IEnumerable<string> RenderSection(CommandEntry command)
    {
        var help = ParseHelp(command);
        yield return $"{new string('#', command.Name.Split(' ').Length)} praetor {command.Name}";
        yield return $"Usage: `{help.Usage}`";
        foreach (var paragraph in help.Paragraphs)
        {
            yield return IsExample(paragraph) ? FormatExample(paragraph) : FormatProse(paragraph);
        }

        if (Table.Below(command.Name).Any())
        {
            var rows = Table
                .Below(command.Name)
                .Select(it => $"\n| [`{it.Name}`](#praetor-{it.Name.Replace(' ', '-')}) | {it.Synopsis}. |");
            yield return "| Subcommand | Description |\n| --- | --- |" + string.Concat(rows);
        }

        if (help.OwnFlags.Count > 0)
        {
            yield return FormatTable(help.OwnFlags);
        }

        if (help.HttpFlags.Count > 0)
        {
            var names = string.Join(", ", help.HttpFlags.Select(it => $"`-{it.Name}`"));
            yield return $"[HTTP API flags](../commands.md#http-api-flags): {names}";
        }
    }

    /// <summary>
    /// Splits a help text into its blocks. A block that is not indented is the title of the flags that follow it.
    /// </summary>
    private static Help ParseHelp(CommandEntry command)
    {
        var blocks = command.Make().Help.TrimEnd().Split("\n\n");
        var help = new Help(blocks[0]["Usage: ".Length..]);
        var title = "";
        foreach (var block in blocks.Skip(1))
        {
            if (!block.StartsWith(' '))
            {
                title = block;
            }
            else if (FlagBlock().Match(block) is { Success: true, Groups: var parts })
            {
                var flags = title == HttpTitle ? help.HttpFlags : help.OwnFlags;
                flags.Add(new Flag(parts["name"].Value, parts["value"].Value, FormatProse(parts["help"].Value)));
            }
            else
            {
                help.Paragraphs.Add(block);
            }
        }

        return help;
    }

    private static bool IsExample(string paragraph) =>
        paragraph.StartsWith(ExampleIndentation, StringComparison.Ordinal);

    private static string FormatExample(string paragraph) =>
        $"```console\n{string.Join('\n', paragraph.Split('\n', StringSplitOptions.TrimEntries))}\n```";

    private static string FormatProse(string paragraph) =>
        ReferencePage.ToMarkdown(string.Join(' ', paragraph.Split('\n', StringSplitOptions.TrimEntries)));

    private static string FormatTable(IEnumerable<Flag> flags) =>
        "| Flag | Description |\n| --- | --- |"
        + string.Concat(flags.Select(it => $"\n| `-{it.Name}{it.Value}` | {it.Description} |"));

    [GeneratedRegex(@"^  -(?<name>[\w-]+)(?<value>=<[^\n]+>)?\n(?<help>.*)", RegexOptions.Singleline)]
    private static partial Regex FlagBlock();

    // The first alternative skips quoted arguments.
    [GeneratedRegex("\"[^\"]*\"| -(?<name>[a-z][a-z0-9_-]*)")]
    private static partial Regex UsedFlag();

    private sealed record Flag(string Name, string Value, string Description);

    private sealed record Help(string Usage)
    {
        public List<string> Paragraphs { get; } = [];

        public List<Flag> OwnFlags { get; } = [];

        public List<Flag> HttpFlags { get; } = [];
    }
}
