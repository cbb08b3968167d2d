using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Tests.Yamux;
using Praetor.Rpc.Yamux;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

/// <summary>
/// Bug: a write failed during a partition, arrived when the network healed, and overwrote a later write. Method: a
/// connection in memory, whose server is silent until the test starts it.
/// </summary>
public sealed class FailedWriteTests : IServerLink, IAsyncDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(1));
    private readonly TimerClock _clock = new();
    private readonly ServerSession _client;
    private readonly YamuxSession _server;
    private Task _serving = Task.CompletedTask;
    private TimeSpan _ackAge;
    private bool _isReset;
    private bool? _wasCallerGone;

    public FailedWriteTests()
    {
        var (near, far) = DuplexStream.Create();
        _client = new ServerSession(near, () => _isReset = true, () => _ackAge, _clock);
        _server = new YamuxSession(far, isClient: false, TimeProvider.System);
    }

    [Fact]
    public async Task Silent_connection_is_reset_when_the_agent_gives_up_although_another_write_waits()
    {
        var giveUp = BeginWrite();
        BeginWrite();
        _clock.Advance(Second);
        Assert.False(_isReset, "Both writes may still succeed.");

        await giveUp();
        _client.GiveUpWrites();
        Assert.Equal((true, false), (_isReset, _client.IsOpen));
    }

    /// <summary>Bug: one client's timeout failed the writes of all other clients during a short pause of the server.</summary>
    [Fact]
    public async Task Reset_for_an_impatient_client_waits_for_the_other_writes()
    {
        var impatient = BeginWrite();
        var patient = BeginWrite();
        await impatient();
        _clock.Advance(2 * Second);
        Assert.False(_isReset);

        await patient();
        Assert.True(_isReset);
    }

    /// <summary>Bug: another write kept the connection open, so the failed write arrived when the network healed.</summary>
    [Fact]
    public async Task Reset_does_not_wait_for_other_writes_if_the_network_is_down()
    {
        var impatient = BeginWrite();
        BeginWrite();
        _ackAge = Second;
        _clock.Advance(Second);

        await impatient();
        Assert.True(_isReset);
    }

    /// <summary>Bug: a blocking query waited for a minute on a dead connection, and its client missed a lost lock.</summary>
    [Fact]
    public async Task Connection_is_reset_within_15_seconds_if_a_read_waits_at_a_silent_server()
    {
        PassSeconds(15);
        Assert.False(_isReset, "No call waits.");

        using var caller = new CancellationTokenSource();
        var read = _client.CallAsync(KvMethods.Get, new KeyRequest(), caller.Token).AsTask();
        PassSeconds(7);
        Assert.False(_isReset, "The server may only have paused.");

        PassSeconds(6);
        Assert.True(_isReset);
        caller.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => read);
    }

    [Fact]
    public async Task Connection_is_reset_later_if_the_caller_gives_up_at_once()
    {
        await BeginWrite()();
        Assert.False(_isReset);

        _clock.Advance(Second);
        Assert.True(_isReset);
    }

    [Fact]
    public async Task Read_that_fails_resets_nothing()
    {
        using var caller = new CancellationTokenSource();
        var read = _client.CallAsync(KvMethods.Get, new KeyRequest(), caller.Token).AsTask();
        _clock.Advance(Second);
        caller.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => read);

        _clock.Advance(Second);
        Assert.False(_isReset);
    }

    [Fact]
    public async Task Impatient_client_cannot_reset_a_connection_whose_server_responds()
    {
        await BeginWrite()();
        _clock.Advance(Second / 10);
        _serving = _server.RunAsync(_stop.Token);
        await using var abandoned = await _server.AcceptAsync(_stop.Token);
        var read = _client.CallAsync(KvMethods.Get, new KeyRequest(), _stop.Token).AsTask();
        await ServeOneCallAsync(await AcceptAsync());
        await read;

        _clock.Advance(10 * Second);
        Assert.False(_isReset);
    }

    [Fact]
    public async Task Write_whose_caller_has_gone_is_not_sent()
    {
        var gone = new CancellationToken(canceled: true);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            _client.CallAsync(KvMethods.Apply, new KvsRequest(), gone).AsTask()
        );

        _clock.Advance(Second);
        Assert.False(_isReset, "A write that was sent to the silent server would cause a reset.");
    }

    /// <summary>Consul closes the stream of a call that it gives up.</summary>
    [Fact]
    public async Task Write_that_arrives_with_the_end_of_its_stream_is_cancelled_from_the_start()
    {
        var (near, far) = DuplexStream.Create();
        var (caller, server) = (
            new YamuxSession(near, isClient: true, _clock),
            new YamuxSession(far, isClient: false, _clock)
        );
        _serving = Task.WhenAll(caller.RunAsync(_stop.Token), server.RunAsync(_stop.Token));
        var stream = await caller.OpenAsync(_stop.Token);
        var write = new CallClient(stream).CallAsync(KvMethods.Apply, new KvsRequest(), _stop.Token).AsTask();
        await stream.DisposeAsync();
        await Assert.ThrowsAnyAsync<IOException>(() => write);

        // The server has received the whole first stream when it accepts the second one.
        await using var later = await caller.OpenAsync(_stop.Token);
        await using var abandoned = Assert.IsType<YamuxStream>(await server.AcceptAsync(_stop.Token));
        await using var second = await server.AcceptAsync(_stop.Token);
        await ServeOneCallAsync(abandoned);

        Assert.True(_wasCallerGone);
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _client.DisposeAsync();
        await _serving;
        _stop.Dispose();
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _wasCallerGone = cancellationToken.IsCancellationRequested;
        return new(RpcError.NoLeader);
    }

    private void PassSeconds(int count)
    {
        for (var half = 0; half < 2 * count; half++)
        {
            _clock.Advance(Second / 2);
        }
    }

    /// <summary>Returns the function with which the caller gives up.</summary>
    private Func<Task> BeginWrite()
    {
        var caller = new CancellationTokenSource();
        var write = _client.CallAsync(KvMethods.Apply, new KvsRequest(), caller.Token).AsTask();
        return async () =>
        {
            caller.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => write);
            caller.Dispose();
        };
    }

    private async Task ServeOneCallAsync(Stream stream)
    {
        var queue = FairQueue.CreateForProcess(TimeProvider.System);
        var admission = new CallAdmission(queue, IPAddress.Loopback, null, TimeProvider.System);
        var oneCall = new CallServer(this, static _ => true, admission) { FirstCallArrived = static () => { } };
        await oneCall.ServeAsync(stream, _stop.Token);
    }

    private async Task<YamuxStream> AcceptAsync() => Assert.IsType<YamuxStream>(await _server.AcceptAsync(_stop.Token));
}
