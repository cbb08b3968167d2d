using Praetor.Foundation.Files;
using Praetor.Platform.Files;
using Xunit;

namespace Praetor.Platform.Tests.Files;

public sealed class ConfigFilesTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-config-");
    private readonly ConfigFiles _files = new();

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public void Files_directories_and_links_are_told_apart()
    {
        File.WriteAllText(At("a.json"), "{}");
        Directory.CreateDirectory(At("sub"));
        File.CreateSymbolicLink(At("link.json"), At("a.json"));
        File.CreateSymbolicLink(At("sublink"), At("sub"));
        File.CreateSymbolicLink(At("broken.json"), At("gone.json"));

        Assert.Equal(ConfigPathKind.File, _files.Examine(At("a.json"), out _));
        Assert.Equal(ConfigPathKind.File, _files.Examine(At("link.json"), out _));
        Assert.Equal(ConfigPathKind.DirectoryPath, _files.Examine(At("sublink"), out _));
        Assert.Equal(ConfigPathKind.Unreadable, _files.Examine(At("broken.json"), out var reason));
        Assert.Equal("no such file or directory", reason);
        Assert.Equal(
            [At("a.json"), At("broken.json"), At("link.json")],
            _files.List(_directory.FullName, out _)!.Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("etc")]
    [InlineData("etc/../shared")]
    public void Parent_of_a_linked_directory_is_the_parent_of_its_target(string directory)
    {
        Directory.CreateDirectory(At("opt/conf"));
        Directory.CreateDirectory(At("opt/shared"));
        File.WriteAllText(At("opt/shared/acl.json"), "{}");
        File.CreateSymbolicLink(At("opt/conf/acl.json"), "../shared/acl.json");
        File.CreateSymbolicLink(At("etc"), "opt/conf");
        var changes = new FileChanges([At(directory)]);

        Assert.Equal(ConfigPathKind.File, _files.Examine(At($"{directory}/acl.json"), out _));
        Assert.Equal("{}", _files.Read(At($"{directory}/acl.json"), out _));
        Assert.Equal("{}", _files.Read(Assert.Single(_files.List(At(directory), out _) ?? []), out _));

        File.WriteAllText(At("opt/shared/acl.json"), "{ }");
        Assert.Equal([false, true], new[] { changes.HaveSettled(), changes.HaveSettled() });
    }

    [Fact]
    public void Missing_path_is_reported_with_the_error_text_of_the_system()
    {
        Assert.Equal(ConfigPathKind.Unreadable, _files.Examine(At("missing.json"), out var reason));
        Assert.Equal("no such file or directory", reason);
        Assert.Null(_files.Read(At("missing.json"), out reason));
        Assert.Equal("no such file or directory", reason);
        Assert.Null(_files.List(At("missing"), out reason));
        Assert.Equal("no such file or directory", reason);
    }

    [Fact]
    public void The_whole_text_is_read()
    {
        var text = string.Concat(Enumerable.Repeat("é = 1\n", 10_000));
        File.WriteAllText(At("a.hcl"), text);

        Assert.Equal(text, _files.Read(At("a.hcl"), out _));
    }

    [Fact]
    public void Endless_device_file_is_rejected()
    {
        Assert.Null(_files.Read("/dev/zero", out var reason));
        Assert.Equal("file too large: the limit is 64 MiB", reason);
    }

    private string At(string name) => Path.Combine(_directory.FullName, name);
}
