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
        File.WriteAllText(PathOf("a.hcl"), "1");
        var changes = new FileChanges([_directory]);
        Assert.False(changes.HaveSettled());

        File.WriteAllText(PathOf("a.hcl"), "12");
        Assert.False(changes.HaveSettled());
        File.WriteAllText(PathOf("b.hcl"), "1");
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
            Directory.CreateDirectory(PathOf(version));
            File.WriteAllText(PathOf($"{version}/a.hcl"), version);
        }

        File.SetLastWriteTimeUtc(PathOf("v1/a.hcl"), DateTime.UnixEpoch);

        Directory.CreateSymbolicLink(PathOf("data"), PathOf("v1"));
        Directory.CreateDirectory(PathOf("config"));
        File.CreateSymbolicLink(PathOf("config/a.hcl"), PathOf("data/a.hcl"));
        var changes = new FileChanges([PathOf("config")]);

        Directory.Delete(PathOf("data"));
        Directory.CreateSymbolicLink(PathOf("data"), PathOf("v2"));

        Assert.False(changes.HaveSettled());
        Assert.True(changes.HaveSettled());
    }

    [Fact]
    public void A_file_that_is_deleted_is_a_change()
    {
        File.WriteAllText(PathOf("a.hcl"), "1");
        var changes = new FileChanges([PathOf("a.hcl")]);

        File.Delete(PathOf("a.hcl"));

        Assert.False(changes.HaveSettled());
        Assert.True(changes.HaveSettled());
    }

    private string PathOf(string name) => Path.Combine(_directory, name);
}
