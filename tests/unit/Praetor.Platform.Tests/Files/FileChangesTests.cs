using Praetor.Platform.Files;
using Xunit;

namespace Praetor.Platform.Tests.Files;

public sealed class FileChangesTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void Change_is_reported_once_after_the_files_have_stopped_changing()
    {
        File.WriteAllText(GetPath("a.hcl"), "1");
        var changes = new FileChanges([_directory]);
        Assert.False(changes.HaveSettled());

        File.WriteAllText(GetPath("a.hcl"), "12");
        Assert.False(changes.HaveSettled());
        File.WriteAllText(GetPath("b.hcl"), "1");
        Assert.False(changes.HaveSettled());
        Assert.True(changes.HaveSettled());
        Assert.False(changes.HaveSettled());
    }

    /// <summary>
    /// Kubernetes replaces a mounted configuration through the link of its directory; the files' own links stay the
    /// same.
    /// </summary>
    [Fact]
    public void A_directory_that_is_replaced_through_a_link_is_a_change()
    {
        foreach (var version in (string[])["v1", "v2"])
        {
            Directory.CreateDirectory(GetPath(version));
            File.WriteAllText(GetPath($"{version}/a.hcl"), version);
        }

        File.SetLastWriteTimeUtc(GetPath("v1/a.hcl"), DateTime.UnixEpoch);

        Directory.CreateSymbolicLink(GetPath("data"), GetPath("v1"));
        Directory.CreateDirectory(GetPath("config"));
        File.CreateSymbolicLink(GetPath("config/a.hcl"), GetPath("data/a.hcl"));
        var changes = new FileChanges([GetPath("config")]);

        Directory.Delete(GetPath("data"));
        Directory.CreateSymbolicLink(GetPath("data"), GetPath("v2"));

        Assert.False(changes.HaveSettled());
        Assert.True(changes.HaveSettled());
    }

    [Fact]
    public void A_file_that_is_deleted_is_a_change()
    {
        File.WriteAllText(GetPath("a.hcl"), "1");
        var changes = new FileChanges([GetPath("a.hcl")]);

        File.Delete(GetPath("a.hcl"));

        Assert.False(changes.HaveSettled());
        Assert.True(changes.HaveSettled());
    }

    /// <summary>Bug: a log file in the configuration directory made the agent reload without end.</summary>
    [Theory]
    [InlineData("config/agent.log", false, false)]
    [InlineData("config/agent.log", true, true)]
    [InlineData("config/a.json", false, true)]
    [InlineData("linked.hcl", false, true)]
    public void Only_files_that_the_agent_loads_are_watched(string name, bool hasFormat, bool expected)
    {
        Directory.CreateDirectory(GetPath("config"));
        File.WriteAllText(GetPath("linked.hcl"), "");
        File.CreateSymbolicLink(GetPath("config/link"), GetPath("linked.hcl"));
        var changes = new FileChanges([GetPath("config")], hasFormat);

        File.WriteAllText(GetPath(name), "1");

        Assert.False(changes.HaveSettled());
        Assert.Equal(expected, changes.HaveSettled());
    }

    private string GetPath(string name) => Path.Combine(_directory, name);
}
