using System.Runtime.Versioning;
using Praetor.Processes.Children;
using Xunit;

namespace Praetor.Processes.Tests.Children;

[UnsupportedOSPlatform("windows")]
public sealed class ProgramPathTests : IDisposable
{
    private readonly string _root;

    public ProgramPathTests()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no mode bits.");
        _root = Directory.CreateTempSubdirectory("praetor-").FullName;
        Directory.CreateDirectory($"{_root}/directory/tool");
        Directory.CreateDirectory($"{_root}/text");
        File.WriteAllText($"{_root}/text/tool", "");
        File.CreateSymbolicLink($"{_root}/tool", "/bin/sh");
    }

    [Fact]
    public void Search_skips_what_cannot_be_executed() =>
        Assert.Equal($"{_root}/tool", ProgramPath.Find("tool", $"/missing:{_root}/directory:{_root}/text:{_root}"));

    [Fact]
    public void Search_skips_relative_directories() =>
        Assert.Throws<ChildStartException>(() => ProgramPath.Find("tool", Path.GetRelativePath(".", _root)));

    [Theory]
    [InlineData("directory/tool", "permission denied")]
    [InlineData("text/tool", "permission denied")]
    [InlineData("missing/../tool", "no such file or directory")]
    public void Path_that_cannot_be_executed_gets_the_reason_of_the_kernel(string path, string reason) =>
        Assert.Equal(
            $"fork/exec {_root}/{path}: {reason}",
            Assert.Throws<ChildStartException>(() => ProgramPath.Find($"{_root}/{path}")).Message
        );

    [Fact]
    public async Task Launcher_prints_why_the_kernel_has_rejected_a_program()
    {
        var path = $"{_root}/text/tool";
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        // Another test's child may have inherited the descriptor with which the file was written, until its exec.
        Assert.Matches(
            "^fork/exec .*/text/tool: (exec format error|text file busy)$",
            await ChildProcessTests.ReadOutputAsync(new([path]))
        );
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);
}
