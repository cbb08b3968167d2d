using Praetor.Foundation.Archives;
using Praetor.Foundation.Wire;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.ServerCalls.Tests.Snapshots;

/// <summary>
/// Bug: a snapshot waited for as long as the process of its server was stopped. The tests play two servers, and move
/// the clock.
/// </summary>
public sealed class RemoteSnapshotsTests : ISnapshotDialer, IRemoteServers
{
    // Only so that a test fails and does not hang.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);

    private static readonly byte[] Reply = WireRecords.Encode(new SnapshotReply { Index = 7 });

    private readonly TimerClock _clock = new();
    private readonly (DuplexStream Client, DuplexStream Server) _first = DuplexStream.Connect();
    private readonly (DuplexStream Client, DuplexStream Server) _second = DuplexStream.Connect();
    private readonly List<string> _dialed = [];
    private readonly RemoteSnapshots _snapshots;
    private Func<ValueTask> _endSending = static () => ValueTask.CompletedTask;
    private bool _isFirstLost;
    private bool _isFirstStopped;

    public RemoteSnapshotsTests() =>
        _snapshots = new RemoteSnapshots(
            this,
            this,
            _ =>
                RpcResult.Success<IReadOnlyList<SnapshotServer>>([
                    new(new ServerAddress("a", "dc1", "first", UsesTls: false), () => _isFirstLost),
                    new(new ServerAddress("b", "dc1", "second", UsesTls: false), static () => false),
                ]),
            _clock
        );

    [Fact]
    public async Task Save_goes_to_the_next_server_when_the_first_is_lost_before_its_reply()
    {
        await _second.Server.WriteAsync(Reply);
        var saving = SaveAsync();

        _isFirstLost = true;
        Pass(seconds: 2);

        await using var saved = (await saving).Value;
        Assert.Equal(["first", "second"], _dialed);
        await _first.Server.CopyToAsync(Stream.Null).WaitAsync(WaitMax); // Ends because the connection is closed.
    }

    [Fact]
    public async Task Server_may_take_many_minutes_for_its_reply()
    {
        var restoring = RestoreAsync(archiveBytes: 100);

        Pass(seconds: 30 * 60);
        await _first.Server.WriteAsync(Reply);

        Assert.Null(await restoring);
    }

    [Fact]
    public async Task Request_to_a_live_server_that_never_replies_times_out_after_an_hour()
    {
        var restoring = RestoreAsync(archiveBytes: 100);

        Pass(seconds: 60 * 60);

        Assert.Contains("made no progress for 1h0m0s", (await restoring)?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Archive_that_stalls_is_an_error()
    {
        var archive = await ArchiveAsync();
        await _first.Server.WriteAsync((byte[])[.. Reply, .. archive[..20]]);
        await using var saved = (await SaveAsync()).Value;
        var copying = saved.WriteArchiveAsync(Stream.Null, default);

        Pass(seconds: 60);

        var failure = await Assert.ThrowsAsync<IOException>(() => copying.WaitAsync(WaitMax));
        Assert.Equal("the snapshot connection to server first made no progress for 1m0s", failure.Message);
    }

    [Fact]
    public async Task Archive_may_pause_after_its_server_has_lost_the_leadership()
    {
        var archive = await ArchiveAsync();
        await _first.Server.WriteAsync((byte[])[.. Reply, .. archive[..20]]);
        await using var saved = (await SaveAsync()).Value;
        var copying = saved.WriteArchiveAsync(Stream.Null, default);

        _isFirstLost = true;
        Pass(seconds: 30);
        await _first.Server.WriteAsync(archive.AsMemory(20));
        await _first.Server.DisposeAsync();

        await copying.WaitAsync(WaitMax);
    }

    [Fact]
    public async Task Slow_reader_gets_the_whole_archive_also_from_a_server_that_no_longer_leads()
    {
        var archive = await ArchiveAsync();
        await _first.Server.WriteAsync((byte[])[.. Reply, .. archive[..20]]);
        await using var saved = (await SaveAsync()).Value;
        var reader = new PausedReader();
        var copying = saved.WriteArchiveAsync(reader, default);

        _isFirstLost = true;
        Pass(seconds: 10 * 60);
        await _first.Server.WriteAsync(archive.AsMemory(20));
        await _first.Server.DisposeAsync();
        reader.Resumed.SetResult();

        await copying.WaitAsync(WaitMax);
        Assert.Equal(archive, reader.ToArray());
    }

    [Fact]
    public async Task Restore_ends_when_its_server_is_lost_and_is_not_repeated()
    {
        var restoring = RestoreAsync(archiveBytes: 100);

        _isFirstLost = true;
        Pass(seconds: 2);

        Assert.Equal(
            "the snapshot may have been restored, or the restore may still be in progress: server first failed or lost its leadership before it replied. "
                + "If that server hangs, kill it before you restore again",
            (await restoring)?.Text
        );
        Assert.Equal(["first"], _dialed);
    }

    /// <summary>
    /// Bug: the stopped server got the archive, and restored it when it continued, which undid the writes of all the
    /// time between.
    /// </summary>
    [Fact]
    public async Task Restore_is_not_sent_to_a_server_that_is_stopped()
    {
        _isFirstStopped = true;
        await _second.Server.WriteAsync(Reply);
        var restoring = RestoreAsync(archiveBytes: 100);

        Pass(seconds: 5);

        Assert.Null(await restoring);
        Assert.Equal(["second"], _dialed);
    }

    [Fact]
    public async Task Restore_fails_when_the_server_stops_reading_the_archive()
    {
        var restoring = RestoreAsync(archiveBytes: 1_000_000);

        Pass(seconds: 60);

        Assert.Contains("made no progress for 1m0s", (await restoring)?.Text, StringComparison.Ordinal);
        Assert.Equal(["first"], _dialed);
    }

    [Fact]
    public async Task Restore_ends_when_the_end_of_the_archive_cannot_be_sent()
    {
        // As the last message of TLS with a full socket: it waits until the connection is closed.
        _endSending = async () =>
        {
            await _first.Server.CopyToAsync(Stream.Null);
            throw new IOException("Operation canceled");
        };
        var restoring = RestoreAsync(archiveBytes: 100);

        Pass(seconds: 60);

        Assert.Contains("made no progress for 1m0s", (await restoring)?.Text, StringComparison.Ordinal);
    }

    ValueTask<SnapshotChannel> ISnapshotDialer.DialAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        _dialed.Add(server.Address);
        var connection = server.Address == "first" ? _first : _second;
        return ValueTask.FromResult(new SnapshotChannel(connection.Client, _endSending));
    }

    async ValueTask<RpcResult<TReply>> IRemoteServers.CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (_isFirstStopped && server.Address == "first")
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }

        return RpcResult.Success((TReply)(object)new EmptyReply());
    }

    private Task<RpcResult<SavedSnapshot>> SaveAsync() =>
        _snapshots.SaveAsync(new SnapshotRequest(), default).AsTask().WaitAsync(WaitMax);

    private Task<RpcError?> RestoreAsync(int archiveBytes) =>
        _snapshots
            .RestoreAsync(
                new SnapshotRequest { Op = SnapshotOp.Restore },
                new MemoryStream(new byte[archiveBytes]),
                default
            )
            .AsTask()
            .WaitAsync(WaitMax);

    private void Pass(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
        }
    }

    private static async Task<byte[]> ArchiveAsync()
    {
        var archive = new MemoryStream();
        await SnapshotArchive.WriteAsync("{}"u8.ToArray(), new MemoryStream(new byte[100]), 100, archive, default);
        return archive.ToArray();
    }

    /// <summary>Takes nothing until it is resumed.</summary>
    private sealed class PausedReader : MemoryStream
    {
        public TaskCompletionSource Resumed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await Resumed.Task.WaitAsync(cancellationToken);
            await base.WriteAsync(buffer, cancellationToken);
        }
    }
}
