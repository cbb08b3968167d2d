using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Completion;

public sealed class CommandCompletionTests : IDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("praetor-home-");

    [Theory]
    [InlineData("consul kv ", "delete\ndiff\nexport\nget\nhistory\nimport\nput\nrestore\n")]
    [InlineData("consul kv g", "get\n")]
    [InlineData("consul kv get -ke", "-keys\n")]
    [InlineData("consul operator raft tr", "transfer-leader\n")]
    [InlineData("consul k", "keygen\nkeyring\nkv\n")]
    [InlineData("consul nosuch -", "")]
    [InlineData("consul kv get some/key ", "")]
    public async Task Completion_prints_the_commands_and_flags_that_may_follow(string line, string words)
    {
        var run = await CliRun.RunAsync([], environment: new Dictionary<string, string> { ["COMP_LINE"] = line });

        Assert.Equal((0, words), (run.Exit, run.Output));
    }

    [Fact]
    public async Task Completion_ignores_the_text_after_the_cursor()
    {
        var environment = new Dictionary<string, string>
        {
            ["COMP_LINE"] = "consul kv g some/key",
            ["COMP_POINT"] = "11",
        };

        Assert.Equal("get\n", (await CliRun.RunAsync([], environment: environment)).Output);
    }

    [Fact]
    public async Task Installing_twice_adds_the_lines_once_and_uninstalling_restores_the_file()
    {
        byte[] before = [.. "alias x=y # caf\u00e9\n"u8, 0xff, (byte)'\n'];
        var path = Path.Combine(_home.FullName, ".bashrc");
        await File.WriteAllBytesAsync(path, before);
        var environment = new Dictionary<string, string> { ["HOME"] = _home.FullName };

        Assert.Equal(0, (await CliRun.RunAsync(["-autocomplete-install"], environment: environment)).Exit);
        Assert.Equal(0, (await CliRun.RunAsync(["-autocomplete-install"], environment: environment)).Exit);
        var after = await File.ReadAllBytesAsync(path);
        Assert.Equal([.. before, .. "complete -o default -C /usr/bin/praetor consul praetor\n"u8], after);

        Assert.Equal(0, (await CliRun.RunAsync(["-autocomplete-uninstall"], environment: environment)).Exit);
        Assert.Equal(before, await File.ReadAllBytesAsync(path));
    }

    [Fact]
    public async Task Without_a_shell_installing_fails()
    {
        var environment = new Dictionary<string, string> { ["HOME"] = _home.FullName };

        var run = await CliRun.RunAsync(["-autocomplete-install"], environment: environment);

        Assert.Equal(1, run.Exit);
        Assert.Empty(_home.EnumerateFileSystemInfos());
    }

    public void Dispose() => _home.Delete(recursive: true);
}
