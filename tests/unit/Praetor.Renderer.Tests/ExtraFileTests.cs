using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Functions;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Writing;
using Xunit;

namespace Praetor.Renderer.Tests;

/// <summary>
/// Bug: <c>writeToFile</c> wrote during the execution of a template, even if the destination then stayed as it was.
/// </summary>
public sealed class ExtraFileTests : IDisposable
{
    private const string WritesKey = """{{ "new" | writeToFile "DIR/key" "" "" "0600" }}certificate""";

    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-").FullName;

    public ExtraFileTests()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The tests use a shell and symbolic links.");
        File.WriteAllText(GetPath("key"), "old and longer");
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Validation_sees_the_new_file()
    {
        await RenderAsync(WritesKey, validation: $"grep -qx new {GetPath("key")}");

        Assert.Equal(("new", "certificate"), (Read("key"), Read("out")));
    }

    [Theory]
    [InlineData(WritesKey, "-dry")]
    [InlineData(WritesKey, "-diff")]
    [InlineData(WritesKey + """{{ key "missing" }}""", "-once")]
    public async Task Preview_or_incomplete_output_changes_no_file(string text, string flag)
    {
        await RenderAsync(text, flag: flag);

        AssertUnchanged();
    }

    [Theory]
    [InlineData(WritesKey + "{{ index 1 1 }}", "out", "")]
    [InlineData(WritesKey, "out/", "")]
    [InlineData(WritesKey, "out", "false")]
    [InlineData("""{{ "more" | writeToFile "DIR/key" "" "" "0600" "append" }}""" + WritesKey, "out", "false")]
    [InlineData("""{{ "new" | writeToFile "DIR/created" "" "" "0600" }}""", "out", "false")]
    [InlineData(WritesKey + """{{ "new" | writeToFile "DIR/key/below" "" "" "0600" }}""", "out", "")]
    public async Task Failure_leaves_all_files_as_they_were(string text, string destination, string validation)
    {
        var before = new FileInfo(GetPath("key")).UnixFileMode;

        await Assert.ThrowsAsync<RendererException>(() => RenderAsync(text, destination, validation));

        AssertUnchanged();
        Assert.Equal(before, new FileInfo(GetPath("key")).UnixFileMode);
    }

    [Theory]
    [InlineData("foreign/key")]
    [InlineData("own/key")]
    [InlineData("foreign/new/key")]
    [InlineData("foreign/../DIRNAME/key")]
    public async Task Link_of_another_user_is_not_followed(string path)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Only root can give a link to another user.");
        Directory.CreateSymbolicLink(GetPath("foreign"), _directory);
        Directory.CreateSymbolicLink(GetPath("own"), "foreign");
        var values = SettingFile.Read("");
        var chown = new CommandSettings(["chown", "-h", "12345", GetPath("foreign")], TimeSpan.FromMinutes(1), values);
        Assert.SkipWhen(await CreateStarter().RunAsync(chown) is not null, "This user namespace has no other user.");
        path = path.Replace("DIRNAME", Path.GetFileName(_directory), StringComparison.Ordinal);

        var rejected = await Assert.ThrowsAsync<RendererException>(() =>
            RenderAsync($$$"""{{ "new" | writeToFile "DIR/{{{path}}}" "" "" "0600" }}""")
        );

        Assert.Contains("belongs to another user", rejected.Message, StringComparison.Ordinal);
        Assert.Equal("old and longer", Read("key"));
        Assert.False(Directory.Exists(GetPath("new")));
    }

    [Fact]
    public async Task Own_link_is_followed_before_its_parent_is_taken()
    {
        Directory.CreateDirectory(GetPath("a/b"));
        Directory.CreateSymbolicLink(GetPath("link"), "a/b");

        await RenderAsync("""{{ "new" | writeToFile "DIR/link/../key" "" "" "0600" }}""");

        Assert.Equal(("new", "old and longer"), (Read("a/key"), Read("key")));
    }

    private static CommandStarter CreateStarter() => new(new Dictionary<string, string>(), TimeProvider.System);

    private string GetPath(string name) => Path.Combine(_directory, name);

    private string Read(string name) => File.ReadAllText(GetPath(name));

    private void AssertUnchanged()
    {
        Assert.Equal("old and longer", Read("key"));
        Assert.Equal([GetPath("key")], Directory.GetFileSystemEntries(_directory));
    }

    private async Task RenderAsync(
        string text,
        string destination = "out",
        string validation = "",
        string flag = "-once"
    )
    {
        var block = new
        {
            contents = text.Replace("DIR", _directory, StringComparison.Ordinal),
            destination = GetPath(destination),
            validate_command = validation,
        };
        var config = JsonSerializer.Serialize(new { template = new[] { block } });
        var flags = new RendererFlags();
        flags.Parse([flag]);
        var values = SettingSources.Read(
            flags,
            name => name == "CT_LOCAL_CONFIG" ? config : null,
            static (_, _) => { }
        );
        var functions = new RendererFunctions(values, static _ => null, Stream.Null, TimeProvider.System);
        var template = new LoadedTemplate(
            new TemplateSettings(values.Templates[0], values),
            new QueryTable(),
            functions
        );
        if (template.Execute(TimeSpan.Zero, TimeProvider.System, CancellationToken.None) is { } output)
        {
            var writer = new OutputWriter(flags, CreateStarter(), Stream.Null, NullLogger.Instance);
            await writer.WriteAsync([new TemplateOutput(template.Settings, output, template.Files)]);
        }
    }
}
