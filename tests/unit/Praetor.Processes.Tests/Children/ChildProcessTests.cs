using Praetor.Processes.Children;
using Xunit;

namespace Praetor.Processes.Tests.Children;

public sealed class ChildProcessTests
{
    public ChildProcessTests() => Assert.SkipUnless(OperatingSystem.IsLinux(), "The children read /proc.");

    [Theory]
    [InlineData(true, "own\n")]
    [InlineData(false, "")]
    public async Task Child_gets_its_own_process_group_on_request(bool hasOwnGroup, string expected)
    {
        var command = InShell("[ $(cut -d' ' -f5 /proc/$$/stat) = $$ ] && echo own");
        Assert.Equal(expected, await ReadOutputAsync(command with { HasOwnGroup = hasOwnGroup }));
    }

    [Fact]
    public async Task Merged_outputs_keep_their_order() =>
        Assert.Equal("1\n2\n3\n", await ReadOutputAsync(InShell("echo 1; echo 2 >&2; echo 3")));

    [Fact]
    public async Task Child_gets_exactly_its_arguments()
    {
        string[] words = ["sh", "-c", "cat /proc/$$/cmdline; exit", "", "a \"b\"\n", "é=€"];
        Assert.Equal(string.Join('\0', words) + '\0', await ReadOutputAsync(new(words)));
    }

    [Fact]
    public async Task Child_gets_exactly_its_environment_which_does_not_affect_the_launcher()
    {
        var output = await ReadOutputAsync(new(["env"]) { EditEnvironment = Replace });

        Assert.Equal(
            ["", "DOTNET_STARTUP_HOOKS=/missing.dll", "a.b=é"],
            output.Split('\n').Order(StringComparer.Ordinal)
        );

        static void Replace(IDictionary<string, string?> variables)
        {
            variables.Clear();
            variables["DOTNET_STARTUP_HOOKS"] = "/missing.dll";
            variables["a.b"] = "é";
        }
    }

    [Fact]
    public async Task Child_is_terminated_by_a_broken_pipe() =>
        Assert.Equal("y\n", await ReadOutputAsync(InShell("yes | head -1")));

    [Fact]
    public void Argument_with_a_null_character_is_rejected() =>
        Assert.Equal(
            "fork/exec echo: invalid argument",
            Assert.Throws<ChildStartException>(() => ChildProcess.Start(new(["echo", "a\0b"]))).Message
        );

    [Fact]
    public async Task Child_need_not_read_its_input()
    {
        using var child = ChildProcess.Start(InShell("exit 3"));
        await child.RunAsync(new byte[1 << 20], TestContext.Current.CancellationToken);
        Assert.Equal("exit status 3", child.Failure);
    }

    [Fact]
    public async Task Child_is_killed_as_soon_as_a_reader_fails()
    {
        using var child = ChildProcess.Start(new(["sleep", "60"]));
        var running = child.RunAsync(input: default, TestContext.Current.CancellationToken);

        await Assert.ThrowsAsync<IOException>(() =>
            child.CompleteAsync(running, Task.FromException(new IOException()))
        );

        Assert.Equal(128 + 9, child.ExitCode);
    }

    [Theory]
    [InlineData(null, "/bin/sh")]
    [InlineData("", "/bin/sh")]
    [InlineData("/usr/sbin/nologin", "/bin/sh")]
    [InlineData("/bin/false", "/bin/sh")]
    [InlineData("/bin/true", "/bin/sh")]
    [InlineData("/bin/bash", "/bin/bash")]
    [InlineData("zsh", "zsh")]
    public void Shell_variable_counts_unless_it_only_prevents_logins(string? variable, string expected) =>
        Assert.Equal(expected, ChildCommand.ChooseShell(variable));

    internal static ChildCommand InShell(string line) => new([ChildCommand.PosixShell, "-c", line]);

    internal static async Task<string> ReadOutputAsync(ChildCommand command)
    {
        using var child = ChildProcess.Start(command with { Output = ChildOutput.Merged });
        using var reader = new StreamReader(child.Output);
        return await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
    }
}
