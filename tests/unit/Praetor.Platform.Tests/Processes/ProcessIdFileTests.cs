using System.Globalization;
using Praetor.Platform.Processes;
using Xunit;

namespace Praetor.Platform.Tests.Processes;

public sealed class ProcessIdFileTests
{
    [Fact]
    public void The_file_holds_the_process_ID_until_the_agent_ends()
    {
        var path = Path.GetTempFileName();
        using (new ProcessIdFile(path))
        {
            Assert.Equal(Environment.ProcessId.ToString(CultureInfo.InvariantCulture), File.ReadAllText(path));
        }

        Assert.False(File.Exists(path));
    }

    [Fact]
    public void A_path_that_cannot_be_written_is_rejected() =>
        Assert.StartsWith(
            "Could not open pid file: ",
            Assert.Throws<IOException>(() => new ProcessIdFile("/proc/none/agent.pid")).Message,
            StringComparison.Ordinal
        );
}
