using System.Text.Json;
using Praetor.Renderer.Functions;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;
using Praetor.RestClient;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Renderer.Tests;

/// <summary>
/// Goal: a template with <c>sandbox_path</c> reads no file outside that directory. Method: each test starts from the
/// text of a configuration file, and executes the template against a temporary directory. Only the function <c>file</c>
/// is subject to the setting.
/// </summary>
public sealed class SandboxTests : IDisposable
{
    private const string Public = "public content";
    private const string Secret = "secret content";

    private readonly TimerClock _clock = new();
    private readonly QueryTable _table = new();
    private readonly string _root;

    public SandboxTests()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows requires a privilege to create symbolic links.");
        _root = Directory.CreateTempSubdirectory("praetor-sandbox-").FullName;
        Directory.CreateDirectory(GetPath("box/inner"));
        Directory.CreateDirectory(GetPath("box-private"));
        File.WriteAllText(GetPath("box/public"), Public);
        File.WriteAllText(GetPath("box/inner/public"), Public);
        File.WriteAllText(GetPath("box-private/secret"), Secret);
        File.WriteAllText(GetPath("secret"), Secret);
        File.CreateSymbolicLink(GetPath("box/link-to-public"), "inner/public");
        File.CreateSymbolicLink(GetPath("box/link-to-secret"), GetPath("secret"));
        File.CreateSymbolicLink(GetPath("box/relative-link-to-secret"), "../secret");
        File.CreateSymbolicLink(GetPath("box/link-to-link"), "link-to-secret");
        Directory.CreateSymbolicLink(GetPath("box/link-to-sibling"), "../box-private");
        Directory.CreateSymbolicLink(GetPath("link-to-box"), "box");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("box", "box/public")]
    [InlineData("box", "box/inner/public")]
    [InlineData("box", "box/inner/../public")]
    [InlineData("box", "box/link-to-public")]
    [InlineData("box", "link-to-box/public")]
    [InlineData("box/", "box/public")]
    [InlineData("link-to-box", "box/public")]
    public async Task File_inside_the_sandbox_is_read(string sandbox, string path) =>
        Assert.Equal(Public, await RenderAsync(Load(FormatCall(GetPath(path)), GetPath(sandbox))));

    [Theory]
    [InlineData("box", "secret")]
    [InlineData("box", "box/../secret")]
    [InlineData("box", "box/inner/../../secret")]
    [InlineData("box", "box/link-to-secret")]
    [InlineData("box", "box/relative-link-to-secret")]
    [InlineData("box", "box/link-to-link")]
    [InlineData("box", "box/link-to-sibling/secret")]
    // The name of this directory starts with the name of the sandbox.
    [InlineData("box", "box-private/secret")]
    [InlineData("box/", "box-private/secret")]
    [InlineData("link-to-box", "secret")]
    public async Task File_outside_the_sandbox_is_rejected(string sandbox, string path)
    {
        var call = FormatCall(GetPath(path));

        // The first template also leaves the file's content in the query table, which all templates of a process share.
        Assert.Equal(Secret, await RenderAsync(Load(call, sandbox: "")));
        await AssertRejectedAsync(Load(call, GetPath(sandbox)));
    }

    /// <summary>
    /// As text the path simplifies to <c>box/secret</c>, but the kernel follows the link before it applies <c>..</c>.
    /// </summary>
    [Fact]
    public async Task Parent_of_a_linked_directory_outside_the_sandbox_is_rejected() =>
        await AssertRejectedAsync(Load(FormatCall(GetPath("box/link-to-sibling/../secret")), GetPath("box")));

    [Fact]
    public async Task Relative_paths_are_resolved_before_they_are_compared()
    {
        Assert.Equal(Public, await RenderAsync(Load(FormatCall(Relative("box/public")), Relative("box"))));
        await AssertRejectedAsync(Load(FormatCall(Relative("box") + "/../secret"), Relative("box")));

        string Relative(string path) => Path.GetRelativePath(Environment.CurrentDirectory, GetPath(path));
    }

    [Theory]
    [InlineData("""{{ "PATH" | file }}""")]
    [InlineData("""{{ file " PATH " }}""")]
    [InlineData("""{{ define "t" }}{{ file . }}{{ end }}{{ template "t" "PATH" }}""")]
    [InlineData("""{{ define "t" }}{{ file . }}{{ end }}{{ executeTemplate "t" "PATH" }}""")]
    public async Task Sandbox_applies_to_every_way_of_calling_the_function(string text)
    {
        Assert.Equal(Public, await RenderAsync(Reading("box/public")));
        await AssertRejectedAsync(Reading("secret"));

        LoadedTemplate Reading(string path) =>
            Load(text.Replace("PATH", GetPath(path), StringComparison.Ordinal), GetPath("box"));
    }

    [Fact]
    public async Task Sandbox_that_does_not_exist_allows_no_file()
    {
        var template = Load(FormatCall(GetPath("secret")), GetPath("missing"));

        await Assert.ThrowsAsync<RendererException>(() => RenderAsync(template));
        Assert.Empty(template.Queries.Used);
    }

    [Fact]
    public async Task File_that_is_replaced_by_a_link_to_the_outside_is_not_read_again()
    {
        var template = Load(FormatCall(GetPath("box/public")), GetPath("box"));
        Assert.Equal(Public, await RenderAsync(template));
        var query = Assert.Single(template.Queries.Used).Query;

        File.Delete(GetPath("box/public"));
        File.CreateSymbolicLink(GetPath("box/public"), GetPath("secret"));

        var failure = await Assert.ThrowsAsync<ApiException>(() => ReadAsync(query));
        Assert.Contains("is outside of sandbox", failure.Message, StringComparison.Ordinal);
    }

    private string GetPath(string path) => Path.Combine(_root, path);

    private static string FormatCall(string path) => $$$"""{{ file "{{{path}}}" }}""";

    private LoadedTemplate Load(string contents, string sandbox)
    {
        var config = JsonSerializer.Serialize(new { template = new[] { new { contents, sandbox_path = sandbox } } });
        var flags = new RendererFlags();
        flags.Parse([]);
        var values = SettingSources.Read(
            flags,
            name => name == "CT_LOCAL_CONFIG" ? config : null,
            static (_, _) => { }
        );
        var functions = new RendererFunctions(values, static _ => null, standardOutput: null, _clock);
        return new(new TemplateSettings(Assert.Single(values.Templates), values), _table, functions);
    }

    private async Task AssertRejectedAsync(LoadedTemplate template)
    {
        var failure = await Assert.ThrowsAsync<RendererException>(() => RenderAsync(template));
        Assert.Contains("is outside of sandbox", failure.Message, StringComparison.Ordinal);
        Assert.Empty(template.Queries.Used);
    }

    /// <summary>
    /// Runs two passes, as the renderer does: the first pass finds the queries, and the second pass uses their results.
    /// </summary>
    private async Task<string?> RenderAsync(LoadedTemplate template)
    {
        template.Execute(TimeSpan.Zero, _clock, CancellationToken.None);
        foreach (var live in template.Queries.Used.Where(static it => !it.HasResponse))
        {
            var body = (await ReadAsync(live.Query)).Body ?? [];
            _table.Accept(live.Query, live.Query.Decode(body), body);
        }

        return template.Execute(TimeSpan.Zero, _clock, CancellationToken.None);
    }

    // The query of a file does not use the servers.
    private static Task<Reading> ReadAsync(Query query) =>
        query.ReadAsync(servers: null!, index: 0, CancellationToken.None);
}
