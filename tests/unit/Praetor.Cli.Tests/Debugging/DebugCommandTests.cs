using Praetor.Cli.Debugging;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Debugging;

public sealed class DebugCommandTests
{
    [Theory]
    [InlineData("-duration=9s", "duration must be longer than 10s")]
    [InlineData("-interval=4s", "interval must be longer than 5s")]
    [InlineData("-duration=20s", "duration (20s) must be longer than interval (30s)")]
    [InlineData("-capture=bogus", "unknown target \"bogus\"")]
    [InlineData("-output=/tmp", "output directory already exists: /tmp")]
    public async Task Invalid_flags_are_rejected_before_anything_is_recorded(string flag, string error)
    {
        var run = await CliRun.RunAsync(["debug", flag]);

        Assert.Equal((1, $"Capture validation failed: {error}\n"), (run.Exit, run.Error));
    }

    [Fact]
    public void Capture_targets_may_use_their_old_names()
    {
        Assert.Equal(["members", "logs"], DebugTargets.Parse(["cluster", "members", "logs"], out var unknown));
        Assert.Null(unknown);
    }
}
