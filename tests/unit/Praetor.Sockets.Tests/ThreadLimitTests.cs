using Xunit;

namespace Praetor.Sockets.Tests;

public sealed class ThreadLimitTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData("0::/\n", "pids.max", "100\n", 100)]
    [InlineData("0::/system.slice/praetor.service\n", "system.slice/pids.max", "300\n", 300)]
    [InlineData("5:cpu:/other\n4:pids:/docker/1\n", "pids/docker/1/pids.max", "64\n", 64)]
    [InlineData("0::/\n", "pids.max", "max\n", int.MaxValue)]
    [InlineData("0::/own\n", "other/pids.max", "10\n", int.MaxValue)]
    public void Limit_comes_from_the_own_control_group_or_a_parent(string groups, string file, string text, int limit)
    {
        Write("proc/self/cgroup", groups);
        Write($"sys/fs/cgroup/{file}", text);

        Assert.Equal(limit, ThreadLimit.Read(_root.FullName));
    }

    [Fact]
    public void System_without_control_groups_has_no_limit() =>
        Assert.Equal(int.MaxValue, ThreadLimit.Read(_root.FullName));

    public void Dispose() => _root.Delete(recursive: true);

    private void Write(string path, string text)
    {
        var file = new FileInfo(Path.Join(_root.FullName, path));
        file.Directory?.Create();
        File.WriteAllText(file.FullName, text);
    }
}
