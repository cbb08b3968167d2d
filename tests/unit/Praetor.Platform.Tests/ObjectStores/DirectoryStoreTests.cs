using System.Diagnostics;
using Praetor.Platform.ObjectStores;
using Xunit;

namespace Praetor.Platform.Tests.ObjectStores;

/// <summary>
/// Bug: a backup directory that hung was not logged, and the server could not be stopped. Method: opening a named pipe
/// for reading blocks in the kernel until the pipe has a writer, as every call does on a network mount whose server is
/// down.
/// </summary>
public sealed class DirectoryStoreTests : IDisposable
{
    private const string Pipe = "pipe";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-backups-");

    public void Dispose()
    {
        // Releases the blocked thread. Opening a pipe for both reading and writing does not block.
        var path = Path.Combine(_directory.FullName, Pipe);
        using var writer = File.Exists(path)
            ? File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite)
            : null;
        _directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Operation_that_hangs_fails_after_the_timeout_and_so_does_the_next_one()
    {
        await MakePipeAsync();
        var store = new DirectoryStore(_directory.FullName) { ResponseTimeMax = TimeSpan.FromMilliseconds(50) };

        var failure = await Assert.ThrowsAsync<IOException>(() => ReadPipeAsync(store, CancellationToken.None));

        Assert.StartsWith("the directory does not respond", failure.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<IOException>(() => store.ListAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Cancellation_does_not_wait_for_an_operation_that_hangs()
    {
        await MakePipeAsync();
        var store = new DirectoryStore(_directory.FullName) { ResponseTimeMax = Timeout.InfiniteTimeSpan };
        using var stopping = new CancellationTokenSource();

        var reading = ReadPipeAsync(store, stopping.Token);
        await stopping.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reading);
    }

    private static Task<int> ReadPipeAsync(DirectoryStore store, CancellationToken cancellationToken) =>
        store.ReadAsync(Pipe, static _ => Task.FromResult(0), cancellationToken);

    private async Task MakePipeAsync()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test needs mkfifo.");
        using var mkfifo = Process.Start("mkfifo", [Path.Combine(_directory.FullName, Pipe)]);
        await mkfifo.WaitForExitAsync(CancellationToken.None);
        Assert.Equal(0, mkfifo.ExitCode);
    }
}
