using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Foundation.Tests.Loops;

/// <summary>What an operator is told when a loop ends, and that the process ends with it.</summary>
public sealed class BackgroundTests : IDisposable
{
    private readonly LogRecorder _log = new();
    private readonly List<(string Loop, Exception Fault)> _faults = [];

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task An_unexpected_exception_is_logged_with_its_trace_and_asks_for_a_report()
    {
        var bug = new InvariantException("Two and two are four.");
        await RunAsync(_ => throw bug);
        var line = Assert.Single(_log.Lines);
        Assert.Equal((LogLevel.Critical, bug), (line.Level, line.Exception));
        Assert.EndsWith("please report it", line.Text, StringComparison.Ordinal);
        Assert.Equal(("raft", bug), Assert.Single(_faults));
    }

    [Fact]
    public async Task A_disk_failure_is_logged_in_one_line_that_says_what_to_do()
    {
        var full = new StorageException("writing to /data/raft/log/1.log: No space left on device");
        await RunAsync(_ => throw full);
        Assert.Equal(
            new RecordedLine(
                LogLevel.Error,
                "The disk failed or is full: writing to /data/raft/log/1.log: No space left on device. The process will exit "
                    + "(loop raft). No acknowledged write is lost. Free space or repair the disk, and start the process again",
                null
            ),
            Assert.Single(_log.Lines)
        );
        Assert.Equal(("raft", full), Assert.Single(_faults));
    }

    [Fact]
    public async Task Corruption_is_logged_as_corruption_and_not_as_a_full_disk()
    {
        var corrupt = new StorageException("/data/raft/log/1.log is corrupt at offset 9") { IsCorrupt = true };
        await RunAsync(_ => throw corrupt);
        Assert.Equal(
            new RecordedLine(
                LogLevel.Error,
                "The data on the disk is corrupt: /data/raft/log/1.log is corrupt at offset 9. "
                    + "The process will exit (loop raft)",
                null
            ),
            Assert.Single(_log.Lines)
        );
        Assert.Equal(("raft", corrupt), Assert.Single(_faults));
    }

    [Fact]
    public async Task Cancelled_loop_is_not_reported_as_failed()
    {
        using var stop = new CancellationTokenSource();
        var background = NewBackground();
        background.Run("raft", stopping => Task.Delay(Timeout.Infinite, stopping), stop.Token);
        stop.Cancel();
        await background.StoppedAsync();
        Assert.Empty(_log.Lines);
        Assert.Empty(_faults);
    }

    [Fact]
    public async Task The_process_ends_even_if_the_exception_cannot_be_logged()
    {
        var bug = new InvariantException("Two and two are four.");
        _log.Logged = static () => throw new IOException("no log");
        await Record.ExceptionAsync(() => RunAsync(_ => throw bug));
        Assert.Equal(("raft", bug), Assert.Single(_faults));
    }

    private async Task RunAsync(Func<CancellationToken, Task> work)
    {
        var background = NewBackground();
        background.Run("raft", work, CancellationToken.None);
        await background.StoppedAsync();
    }

    private Background NewBackground() =>
        new(_log.CreateLogger<Background>(), (loop, fault) => _faults.Add((loop, fault)));
}
