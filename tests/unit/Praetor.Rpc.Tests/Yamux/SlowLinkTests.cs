using Praetor.Rpc.Yamux;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Rpc.Tests.Yamux;

public sealed class SlowLinkTests
{
    /// <summary>
    /// Bug: the timeout of 10 s was for all that was queued, so that a busy session on a slow link was ended.
    /// </summary>
    [Fact]
    public async Task Peer_that_reads_slowly_and_steadily_keeps_its_session()
    {
        var clock = new TimerClock();
        using var link = new SlowLink(clock);
        using var stop = new CancellationTokenSource();
        var session = new YamuxSession(link, isClient: true, clock);
        var running = session.RunAsync(stop.Token);
        await using var stream = await session.OpenAsync(CancellationToken.None);
        await stream.WriteAsync(new byte[250_000]);
        link.Open();
        await link.Received(250_000);

        Assert.False(running.IsCompleted);
        stop.Cancel();
        Assert.Equal("", await running);
    }

    /// <summary>
    /// Takes 6 s for each write, and nothing before the test says so: everything is queued by then. Never sends.
    /// </summary>
    private sealed class SlowLink(TimerClock clock) : Stream
    {
        private readonly TaskCompletionSource _isOpen = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _hasAll = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int _received;
        private int _expected;

        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public void Open() => _isOpen.SetResult();

        public Task Received(int count)
        {
            Volatile.Write(ref _expected, count);
            return _hasAll.Task.WaitAsync(TimeSpan.FromSeconds(60));
        }

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await _isOpen.Task;
            clock.Advance(TimeSpan.FromSeconds(6));
            cancellationToken.ThrowIfCancellationRequested();
            if (Interlocked.Add(ref _received, buffer.Length) >= Volatile.Read(ref _expected))
            {
                _hasAll.TrySetResult();
            }
        }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
            return 0;
        }

        public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public override void Flush() => throw new NotSupportedException();

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
