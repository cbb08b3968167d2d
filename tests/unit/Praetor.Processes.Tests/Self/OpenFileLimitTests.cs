using System.Globalization;
using Praetor.Processes.Self;
using Praetor.Processes.Tests.Children;
using Xunit;

namespace Praetor.Processes.Tests.Self;

public sealed class OpenFileLimitTests
{
    /// <summary>Bug: with the usual soft limit of 1,024 a thousand connections ended the server.</summary>
    [Fact]
    public async Task The_soft_limit_is_raised_to_the_hard_limit_but_not_for_children()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Read from /proc.");
        OpenFileLimit.Set(1000);
        OpenFileLimit.Raise();
        var line = File.ReadLines("/proc/self/limits")
            .Single(line => line.StartsWith("Max open files", StringComparison.Ordinal));
        var limits = line["Max open files".Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(limits[1], limits[0]);
        Assert.Equal(limits[0], OpenFileLimit.Current?.ToString(CultureInfo.InvariantCulture));
        Assert.Equal("1000\n", await ChildProcessTests.ReadOutputAsync(ChildProcessTests.InShell("ulimit -Sn")));
    }
}
