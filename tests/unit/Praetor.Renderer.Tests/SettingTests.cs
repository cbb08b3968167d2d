using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Renderer.Running;
using Praetor.Renderer.Settings;
using Praetor.RestClient;
using Praetor.TestKit.Documentation;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class SettingTests
{
    private const string Introduction = """
        <!-- Generated from src/Praetor.Renderer/Settings. Do not edit. To update it, run Praetor.Renderer.Tests with PRAETOR_WRITE_DOCS=1. -->

        # Settings of `praetor template`

        This page lists every setting of [`praetor template`](../howto/render-templates.md). Write the configuration files in HCL (version 1) or JSON.
        A dot in the name of a setting stands for a block. For example, you set `consul.address` with `consul { address = "127.0.0.1:8500" }`.

        The command reads its sources in the following order. A later value replaces an earlier value, but templates and lists are combined.

        1. Environment variables. In addition to those in the tables, the command reads the other `CONSUL_` variables of the command line, `VAULT_SKIP_VERIFY` and `NOMAD_SKIP_VERIFY`.
        2. The files of the `-config` flags, from left to right
        3. The configuration text in the variable `CT_LOCAL_CONFIG`
        4. Flags

        If a setting contains a command of several words, a shell runs that command. A single word or a list runs without a shell.

        ## Exit codes

        | Code | Meaning |
        | --- | --- |
        | 0 | `-once` has finished. |
        | 12 | The process received its `kill_signal`. |
        | 13 | A flag is invalid. |
        | 14 | A template, a write, a command or a query failed. |
        | 15 | A setting is invalid. |

        With `exec.command`, the process exits with the code of the child program.

        """;

    [Fact]
    public void Flags_beat_the_local_configuration_which_beats_the_environment()
    {
        var values = Read(
            ["-consul-token=flag"],
            ("CONSUL_HTTP_TOKEN", "variable"),
            ("CONSUL_HTTP_ADDR", "variable"),
            ("VAULT_TOKEN", "variable"),
            ("CT_LOCAL_CONFIG", """consul { token = "text" address = "text" }""")
        );

        Assert.Equal(
            ("flag", "text", "variable"),
            (values.Text("consul.token"), values.Text("consul.address"), values.Text("vault.token"))
        );
    }

    [Fact]
    public void Repeated_blocks_are_all_used_and_a_key_with_two_values_is_rejected()
    {
        var values = Read([], ("CT_LOCAL_CONFIG", """consul { token = "a" } consul { address = "b" }"""));
        var rejection = Assert.Throws<RendererException>(() =>
            Read([], ("CT_LOCAL_CONFIG", """template { source = "a" source = "b" }"""))
        );

        Assert.Equal(("a", "b"), (values.Text("consul.token"), values.Text("consul.address")));
        Assert.Contains("source: set more than once", rejection.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "-once")]
    [InlineData(true, "-consul-ssl-verify=false")]
    [InlineData(false, "-consul-ssl-ca-cert=a", "-consul-ssl=false")]
    public void Any_setting_of_TLS_turns_it_on_unless_it_is_turned_off(bool usesTls, params string[] line) =>
        Assert.Equal(usesTls, ServerSettings.ForConsul(Read(line), new ClientSettings()).UseTls);

    [Fact]
    public void Variable_with_an_invalid_boolean_is_ignored_with_a_warning()
    {
        string[] names = ["VAULT_UNWRAP_TOKEN", "VAULT_SKIP_VERIFY"];
        var flags = new RendererFlags();
        flags.Parse([]);
        var ignored = new List<string>();

        var values = SettingSources.Read(
            flags,
            name => names.Contains(name) ? "yes" : null,
            (name, _) => ignored.Add(name)
        );

        Assert.Equal(names, ignored);
        Assert.Equal((false, true), (values.Truth("vault.unwrap_token"), values.Truth("vault.ssl.verify")));
    }

    [Fact]
    public void Empty_address_of_Consul_does_not_replace_the_inherited_address()
    {
        var values = Read([], ("CT_LOCAL_CONFIG", """consul { address = "" }"""));

        Assert.Equal("a:1", ServerSettings.ForConsul(values, new ClientSettings { Address = "a:1" }).Address);
    }

    [Fact]
    public void Wait_accepts_numbers_as_other_durations_do() =>
        Assert.Equal(TimeSpan.Zero, SettingFile.Read("wait { min = 0 max = 0 }").Get<WaitRange>("wait").Max);

    [Theory]
    [InlineData("a//b")]
    [InlineData("a/../b")]
    public void Deduplication_prefix_that_is_not_a_clean_path_is_rejected(string prefix)
    {
        var values = SettingFile.Read($$"""deduplicate { prefix = "{{prefix}}" }""");
        var flags = new RendererFlags();
        flags.Parse([]);

        var rejected = Assert.Throws<RendererException>(() =>
            new RenderSetup(flags, values, Stream.Null, new SimWorld(seed: 1), NullLogger.Instance)
        );

        Assert.Equal(ExitCode.BadConfiguration, rejected.Code);
    }

    [Fact]
    public void Commands_keep_their_commas_and_colons()
    {
        var values = Read(
            [@"-template=C:\in:out:curl [::1]:80"],
            ("CT_LOCAL_CONFIG", """template { command = "cut -d, -f1" }""")
        );

        Assert.Equal(["cut -d, -f1", "curl [::1]:80"], values.Templates.SelectMany(it => it.List("command")));
        Assert.Equal(@"C:\in", values.Templates[1].Text("source"));
    }

    [Fact]
    public void Reference_page_is_up_to_date()
    {
        var own = new RendererFlags().All.Where(flag =>
            !SettingTable.Global.Any(it => it.Flags.Split(' ').Contains(flag.Name))
        );
        string[] lines =
        [
            Introduction.ReplaceLineEndings("\n"),
            "## Flags without a setting\n\n| Flag | Description |\n| --- | --- |",
            .. own.Select(flag =>
                $"| `{$"-{flag.Name} {flag.Kind}".Trim()}` | {ReferencePage.ToMarkdown(flag.Help)} |"
            ),
            .. Table("Global settings", SettingTable.Global),
            .. Table("A `template` block", SettingTable.OfTemplate),
            "",
        ];
        ReferencePage.Verify("template-settings.md", string.Join('\n', lines));
    }

    private static IEnumerable<string> Table(string title, IEnumerable<Setting> settings) =>
        settings
            .Select(it =>
                $"| `{it.Key}`{(it.OldName.Length > 0 ? $", formerly `{it.OldName}`" : "")} | {it.Kind.ToString().ToLowerInvariant()} | {Code("", it.Default)} "
                + $"| {$"{Code("-", it.Flags)} {Code("", it.Variables)}".Trim()} | {(it.HasNoEffect ? "Ignored with a warning." : ReferencePage.ToMarkdown(it.Help))} |"
            )
            .Prepend(
                $"\n## {title}\n\n| Setting | Type | Default | Flags and variables | Description |\n| --- | --- | --- | --- | --- |"
            );

    private static string Code(string prefix, string words) =>
        string.Join(' ', words.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => $"`{prefix}{word}`"));

    private static SettingValues Read(string[] line, params (string Name, string Value)[] variables)
    {
        var flags = new RendererFlags();
        flags.Parse(line);
        return SettingSources.Read(
            flags,
            name => Array.Find(variables, it => it.Name == name).Value,
            static (name, _) => Assert.Fail(name)
        );
    }
}
