using Praetor.Processes.Children;
using Xunit;

namespace Praetor.Processes.Tests.Children;

public sealed class ProcessTreeTests
{
    /// <summary>
    /// Bug: a command that the shell started after its children were listed got no signal. Here the shell starts
    /// commands all the time, and each that is not ended prints a line in the end.
    /// </summary>
    [Fact]
    public async Task Processes_that_a_shell_starts_during_its_termination_are_terminated_too()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Read from /proc.");
        var cancellationToken = TestContext.Current.CancellationToken;
        const string Script =
            "exec 3<&0; i=0; while [ $((i+=1)) -le 300 ]; do (read -r _ <&3; echo missed) & [ $i = 20 ] && echo busy; done; wait";
        using var shell = ChildProcess.Start(new(["/bin/sh", "-c", Script]) { Output = ChildOutput.Separate });
        using var output = new StreamReader(shell.Output);
        Assert.Equal("busy", await output.ReadLineAsync(cancellationToken));

        await shell.StopAsync(
            ChildProcess.Terminate,
            withDescendants: true,
            TimeSpan.FromMinutes(1),
            static () => Assert.Fail()
        );

        await shell.RunAsync(input: default, cancellationToken);
        Assert.Equal("", await output.ReadToEndAsync(cancellationToken));
    }
}
