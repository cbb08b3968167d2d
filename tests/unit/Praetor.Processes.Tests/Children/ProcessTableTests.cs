using System.Globalization;
using Praetor.Processes.Children;
using Xunit;

namespace Praetor.Processes.Tests.Children;

public sealed class ProcessTableTests
{
    /// <summary>Bug: on a kernel without <c>/proc/PID/task/TID/children</c>, a job seemed to have no processes.</summary>
    [Fact]
    public async Task Children_are_found_by_their_parent_ID_whatever_their_name()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Read from /proc.");
        var cancellationToken = TestContext.Current.CancellationToken;
        const string Script =
            "exec 3<&0; sh -c 'printf \"a) S 1 (b\" > /proc/$$/comm; echo $PPID $$; read -r _ <&3' & wait";
        using var shell = ChildProcess.Start(new(["/bin/sh", "-c", Script]) { Output = ChildOutput.Separate });
        using var output = new StreamReader(shell.Output);
        var line = await output.ReadLineAsync(cancellationToken) ?? "";
        var ids = Array.ConvertAll(line.Split(' '), static it => int.Parse(it, CultureInfo.InvariantCulture));

        var children = ProcessTable.SearchChildren([ids[0]]);

        await shell.RunAsync(input: default, cancellationToken);
        Assert.Equal([ids[1]], children);
    }
}
