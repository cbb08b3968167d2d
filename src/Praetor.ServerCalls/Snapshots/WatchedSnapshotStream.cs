using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>
/// The client's end of a snapshot connection, which fails with an <see cref="IOException"/> when the server hangs: a
/// stopped process keeps its connections open, and the protocol has no heartbeat. One read or write at a time.
/// </summary>
/// <remarks>
/// A server sends nothing while it takes or restores a snapshot, which can take minutes. The wait for its reply
/// therefore fails when the server is reported as lost, or after an hour. Every other read and write must make
/// progress. Only the time inside these calls counts, so the caller may be arbitrarily slow.
/// </remarks>
internal sealed class WatchedSnapshotStream(SnapshotChannel channel, SnapshotServer server, TimeProvider time) : Stream
{
    // Far above a pause of a busy disk, and above the 7 s for which a server by default waits for a leader before it
    // reads an archive.
    private static readonly TimeSpan StallMax = TimeSpan.FromMinutes(1);

    // For a server that hangs and is never reported as lost. A state that fits the memory is written and sent to the
    // followers much sooner.
    private static readonly TimeSpan ReplyMax = TimeSpan.FromHours(1);

    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    private bool _hasReplied;

    // Why the connection was abandoned. Later reads fail too, because the caller tries to read a reply after a failed
    // write.
    private string? _failure;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Wraps a connection. Disposing the result's stream closes the connection.</summary>
    public static SnapshotChannel Around(SnapshotChannel channel, SnapshotServer server, TimeProvider time)
    {
        var watched = new WatchedSnapshotStream(channel, server, time);
        return new SnapshotChannel(watched, watched.EndSendingAsync);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = 0;
        await WaitAsync(
            async ended => read = await channel.Stream.ReadAsync(buffer, ended),
            isForReply: !_hasReplied,
            cancellationToken
        );
        _hasReplied = true;
        return read;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        WaitAsync(ended => channel.Stream.WriteAsync(buffer, ended), isForReply: false, cancellationToken);

    public override Task FlushAsync(CancellationToken cancellationToken) =>
        channel.Stream.FlushAsync(cancellationToken);

    private ValueTask EndSendingAsync() =>
        WaitAsync(
            async ended =>
            {
                // With TLS this is a write, and it takes no cancellation token.
                await using var closing = ended.Register(channel.Stream.Dispose);
                await channel.EndSending();
            },
            isForReply: false,
            CancellationToken.None
        );

    private async ValueTask WaitAsync(
        Func<CancellationToken, ValueTask> operation,
        bool isForReply,
        CancellationToken cancellationToken
    )
    {
        if (_failure is not null)
        {
            throw new IOException(_failure);
        }

        var limit = isForReply ? ReplyMax : StallMax;
        var isLost = false;
        using var ended = new ResettableTimeout(limit, time, cancellationToken);
        await using var watch = isForReply ? time.CreateTimer(Watch, state: null, WatchInterval, WatchInterval) : null;
        try
        {
            await operation(ended.Token);
        }
        catch (Exception failure)
            when (ended.IsOver && failure is OperationCanceledException or IOException or ObjectDisposedException)
        {
            _failure = isLost
                ? $"server {server.Address.Address} failed or lost its leadership before it replied"
                : $"the snapshot connection to server {server.Address.Address} made no progress for {GoDuration.From(limit)}";
            throw new IOException(_failure, failure);
        }

        void Watch(object? state)
        {
            if (server.IsLost())
            {
                isLost = true;
                ended.Restart(TimeSpan.Zero);
            }
        }
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            channel.Stream.Dispose();
        }

        base.Dispose(disposing);
    }
}
