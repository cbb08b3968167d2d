using System.IO.Pipelines;
using Praetor.Foundation.Limits;
using Praetor.Rpc.Yamux;
using Xunit;

namespace Praetor.Rpc.Tests.Yamux;

public sealed class YamuxSessionTests : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly ByteBudget _budget = new(4 << 20);
    private readonly YamuxSession _client;
    private readonly YamuxSession _server;
    private readonly Task _running;

    public YamuxSessionTests()
    {
        var (client, server) = DuplexStream.Create();
        _client = new YamuxSession(client, isClient: true, TimeProvider.System);
        _server = new YamuxSession(server, isClient: false, TimeProvider.System)
        {
            NewClaim = () => new BudgetClaim(_budget, null, 1000),
        };
        _running = Task.WhenAll(_client.RunAsync(_stop.Token), _server.RunAsync(_stop.Token));
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _running;
        _stop.Dispose();
    }

    /// <summary>Bug: reads that spanned more than one segment failed, so that calls above 4 KiB did.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(5_000)]
    [InlineData(3_000_000)]
    public async Task Bytes_of_any_length_arrive_as_they_were_sent(int length)
    {
        var sent = new byte[length];
        new Random(length).NextBytes(sent);
        await using var outgoing = await _client.OpenAsync(CancellationToken.None);
        await using var incoming = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));

        var writing = outgoing.WriteAsync(sent).AsTask();
        var received = new byte[length];
        await incoming.ReadExactlyAsync(received);
        await writing;

        Assert.Equal(sent, received);
    }

    /// <summary>A reader can run on the thread that has received its frame.</summary>
    [Fact]
    public async Task Reader_that_keeps_its_thread_does_not_delay_another_stream()
    {
        await using var first = await _client.OpenAsync(CancellationToken.None);
        await using var second = await _client.OpenAsync(CancellationToken.None);
        await using var slow = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));
        await using var other = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));
        using var released = new ManualResetEventSlim();
        var isBusy = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var busy = ReadAndBlockAsync();

        await first.WriteAsync(new byte[1]);
        await isBusy.Task;
        await second.WriteAsync(new byte[1]);
        await other.ReadExactlyAsync(new byte[1]);
        released.Set();

        Assert.True(await busy, "The other stream got its byte only after the busy reader had given up.");

        async Task<bool> ReadAndBlockAsync()
        {
            await slow.ReadExactlyAsync(new byte[1]).ConfigureAwait(false);
            isBusy.SetResult();
            return released.Wait(TimeSpan.FromMinutes(1));
        }
    }

    [Fact]
    public async Task End_of_a_stream_is_seen_after_its_bytes()
    {
        await using var outgoing = await _client.OpenAsync(CancellationToken.None);
        await outgoing.WriteAsync(new byte[10]);
        await outgoing.DisposeAsync();
        await using var incoming = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));

        Assert.Equal(10, await incoming.ReadAtLeastAsync(new byte[20], 20, throwOnEndOfStream: false));
    }

    /// <summary>Bug: a burst opened more streams than the other side queues, and the surplus was reset.</summary>
    [Fact]
    public async Task More_streams_than_the_peer_queues_wait_until_it_accepts()
    {
        var streams = Enumerable
            .Range(0, 1000)
            .Select(_ => _client.OpenAsync(CancellationToken.None).AsTask())
            .ToList();
        for (var i = 0; i < streams.Count; i++)
        {
            Assert.NotNull(await _server.AcceptAsync(CancellationToken.None));
        }

        foreach (var stream in await Task.WhenAll(streams))
        {
            await stream.WriteAsync(new byte[1]);
        }
    }

    [Fact]
    public async Task Stream_is_reset_when_the_unread_bytes_of_all_exceed_the_budget()
    {
        var accepted = new List<Stream>();
        YamuxStream last;
        do
        {
            last = await _client.OpenAsync(CancellationToken.None);
            accepted.Add(Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None)));
            await last.WriteAsync(new byte[accepted.Count <= 16 ? YamuxSession.WindowBytes : 2000]);
        } while (accepted.Count <= 16);

        await Assert.ThrowsAsync<YamuxException>(() => last.ReadAsync(new byte[1]).AsTask());
        accepted.ForEach(static stream => stream.Dispose());
        Assert.Equal(0, _budget.Held);
    }

    /// <summary>Bug: the responses to pings were queued without a limit.</summary>
    [Fact]
    public async Task Session_stops_reading_from_a_peer_that_reads_no_responses()
    {
        var pings = new byte[YamuxHeader.Size * 500_000];
        for (var at = 0; at < pings.Length; at += YamuxHeader.Size)
        {
            new YamuxHeader(FrameType.Ping, FrameFlags.Syn, 0, 0).Write(pings.AsSpan(at));
        }

        using var input = new MemoryStream(pings);
        await using var connection = new DuplexStream(PipeReader.Create(input), new Pipe().Writer);
        using var stop = new CancellationTokenSource();

        // Reading from memory never waits, so this returns when the session has stopped reading.
        var running = new YamuxSession(connection, isClient: false, TimeProvider.System).RunAsync(stop.Token);

        Assert.InRange(input.Position, 1, 2 << 20);
        await stop.CancelAsync();
        await running;
    }

    /// <summary>Bug: a peer that granted a window of 4 GiB and read slowly had all replies queued for it.</summary>
    [Fact]
    public async Task Writer_waits_for_the_connection_whatever_window_the_peer_grants()
    {
        await using var connection = new DuplexStream(new Pipe().Reader, new Pipe().Writer);
        using var stop = new CancellationTokenSource();
        var session = new YamuxSession(connection, isClient: false, TimeProvider.System);
        var running = session.RunAsync(stop.Token);
        await using var stream = await session.OpenAsync(CancellationToken.None);
        stream.WindowUpdated(uint.MaxValue);

        var writing = stream.WriteAsync(new byte[2 << 20]).AsTask();

        Assert.False(writing.IsCompleted);
        await stop.CancelAsync();
        await running;
        await Assert.ThrowsAsync<YamuxException>(() => writing);
    }

    [Fact]
    public async Task Small_frame_does_not_wait_for_the_writers_of_large_frames()
    {
        var (session, _, running) = Listening();
        await using var large = await session.OpenAsync(CancellationToken.None);
        await using var small = await session.OpenAsync(CancellationToken.None);
        large.WindowUpdated(uint.MaxValue);
        var writing = large.WriteAsync(new byte[2 << 20]).AsTask();

        var replying = small.WriteAsync(new byte[4096]).AsTask();

        Assert.Equal((false, true), (writing.IsCompleted, replying.IsCompletedSuccessfully));
        _stop.Cancel();
        await running;
        await Assert.ThrowsAsync<YamuxException>(() => writing);
    }

    [Fact]
    public async Task Streams_that_wait_for_the_connection_all_get_their_turn()
    {
        var transfers = new List<Task>();
        for (var count = 0; count < 12; count++)
        {
            var outgoing = await _client.OpenAsync(CancellationToken.None);
            var incoming = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));
            transfers.Add(incoming.WriteAsync(new byte[600_000]).AsTask());
            transfers.Add(outgoing.ReadExactlyAsync(new byte[600_000]).AsTask());
        }

        await Task.WhenAll(transfers).WaitAsync(TimeSpan.FromSeconds(60));
    }

    [Fact]
    public async Task Reset_ends_the_reads_of_the_other_side()
    {
        await using var outgoing = await _client.OpenAsync(CancellationToken.None);
        await using var incoming = Assert.IsAssignableFrom<Stream>(await _server.AcceptAsync(CancellationToken.None));
        var reading = incoming.ReadAsync(new byte[1]).AsTask();

        outgoing.Reset();

        await Assert.ThrowsAsync<YamuxException>(() => reading);
    }

    /// <summary>
    /// Bug: the second stream was handed out but never ended, so its reader held the connection until a restart.
    /// </summary>
    [Fact]
    public async Task Stream_that_is_opened_twice_is_accepted_once()
    {
        var (session, input, running) = Listening();

        await SendAsync(input, 1, FrameFlags.Syn, FrameFlags.Syn);

        Assert.Equal("duplicate stream initiated", await running);
        AssertEnded(await session.AcceptAsync(CancellationToken.None));
        Assert.Null(await session.AcceptAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Reset_of_a_stream_does_not_detach_a_later_one_with_its_number()
    {
        var (session, input, running) = Listening();
        await SendAsync(input, 1, FrameFlags.Syn, FrameFlags.Reset, FrameFlags.Syn);
        var earlier = Assert.IsType<YamuxStream>(await session.AcceptAsync(CancellationToken.None));
        var later = await session.AcceptAsync(CancellationToken.None);

        earlier.Reset();
        await input.CompleteAsync();
        await running;

        AssertEnded(later);
    }

    /// <summary>
    /// Bug: until the peer ended it too, each kept 256 KiB outside of the budget, and a connection 2 GiB.
    /// </summary>
    [Fact]
    public async Task Stream_that_this_side_has_closed_is_forgotten()
    {
        var (session, input, _) = Listening();
        await SendAsync(input, 1, FrameFlags.Syn);
        await Assert.IsType<YamuxStream>(await session.AcceptAsync(CancellationToken.None)).DisposeAsync();

        await SendAsync(input, 1, FrameFlags.Syn);

        Assert.NotNull(await session.AcceptAsync(CancellationToken.None));
    }

    [Fact]
    public async Task Peer_cannot_use_the_stream_IDs_of_this_side()
    {
        var (_, input, running) = Listening();

        await SendAsync(input, 2, FrameFlags.Syn);
        await input.CompleteAsync();

        Assert.Equal("duplicate stream initiated", await running);
    }

    [Fact]
    public async Task Streams_end_whatever_exception_ends_the_session()
    {
        var (session, input, running) = Listening();
        await SendAsync(input, 1, FrameFlags.Syn);
        var stream = await session.AcceptAsync(CancellationToken.None);

        await input.CompleteAsync(new InvalidOperationException());

        await Assert.ThrowsAsync<InvalidOperationException>(() => running);
        AssertEnded(stream);
    }

    private (YamuxSession Session, PipeWriter Input, Task<string> Running) Listening()
    {
        var input = new Pipe();
        var connection = new DuplexStream(input.Reader, new Pipe().Writer);
        var session = new YamuxSession(connection, isClient: false, TimeProvider.System);
        return (session, input.Writer, session.RunAsync(_stop.Token));
    }

    private static async Task SendAsync(PipeWriter input, uint stream, params FrameFlags[] frames)
    {
        foreach (var flags in frames)
        {
            new YamuxHeader(FrameType.WindowUpdate, flags, stream, 0).Write(input.GetSpan(YamuxHeader.Size));
            input.Advance(YamuxHeader.Size);
        }

        await input.FlushAsync();
    }

    private static void AssertEnded(Stream? stream) =>
        Assert.IsType<YamuxException>(stream?.ReadAsync(new byte[1]).AsTask().Exception?.InnerException);
}
