using Praetor.Client;
using Praetor.Renderer.Settings;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class SettingTests
{
    private const string Introduction = """
        # Settings of `praetor template`

        Generated from src/Praetor.Renderer/Settings/SettingTable.cs; do not edit. To regenerate it:
        `PRAETOR_WRITE_DOCS=1 dotnet run --project tests/unit/Praetor.Renderer.Tests`.

        Files are HCL 1 or JSON; a dot in a key separates a block from its settings. Later sources win: environment variables, `-config` from left to right, the text in
        `CT_LOCAL_CONFIG`, flags. Templates and lists add up. The other variables of Consul's client apply too, and `VAULT_SKIP_VERIFY` and `NOMAD_SKIP_VERIFY`.
        A command of several words runs in a shell; one word and a list run directly.

        Exit codes: 0 when `-once` is done, 12 at the kill signal, 13 for wrong flags, 14 if a template, a write, a command or a query has failed,
        15 for wrong settings. In exec mode it is the child's code.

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

    [Theory]
    [InlineData(false, "-once")]
    [InlineData(true, "-consul-ssl-verify=false")]
    [InlineData(false, "-consul-ssl-ca-cert=a", "-consul-ssl=false")]
    public void Any_setting_of_TLS_turns_it_on_unless_it_is_turned_off(bool usesTls, params string[] line) =>
        Assert.Equal(usesTls, ServerSettings.OfConsul(Read(line), new ClientSettings()).UseTls);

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
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Praetor.slnx")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("no Praetor.slnx above the tests");
        }

        var path = Path.Combine(folder.FullName, "docs", "reference", "template-settings.md");
        var own = new RendererFlags().All.Where(flag =>
            !SettingTable.Global.Any(it => it.Flags.Split(' ').Contains(flag.Name))
        );
        string[] lines =
        [
            Introduction.ReplaceLineEndings("\n"),
            "## Flags without a setting\n\n| flag | meaning |\n| --- | --- |",
            .. own.Select(flag => $"| `{$"-{flag.Name} {flag.Kind}".Trim()}` | {flag.Help} |"),
            .. Table("Global settings", SettingTable.Global),
            .. Table("A `template` block", SettingTable.OfTemplate),
            "",
        ];
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            File.WriteAllText(path, string.Join('\n', lines));
        }

        Assert.True(
            File.ReadAllText(path) == string.Join('\n', lines),
            $"{path} is stale: run with PRAETOR_WRITE_DOCS=1"
        );
    }

    private static IEnumerable<string> Table(string title, IEnumerable<Setting> settings) =>
        settings
            .Select(it =>
                $"| `{it.Key}`{(it.OldName.Length > 0 ? $", once `{it.OldName}`" : "")} | {it.Kind.ToString().ToLowerInvariant()} | {Code("", it.Default)} "
                + $"| {$"{Code("-", it.Flags)} {Code("", it.Variables)}".Trim()} | {(it.HasNoEffect ? "No effect; a warning says so." : it.Help)} |"
            )
            .Prepend(
                $"\n## {title}\n\n| key | type | default | flags and variables | meaning |\n| --- | --- | --- | --- | --- |"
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
