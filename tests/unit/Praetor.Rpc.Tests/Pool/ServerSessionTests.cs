using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Tests.Yamux;
using Praetor.Rpc.Yamux;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

public sealed class ServerSessionTests : IServerLink
{
    /// <summary>Bug: each idle stream that memory pressure had closed made a later write fail.</summary>
    [Fact]
    public async Task Idle_stream_that_the_server_has_closed_is_not_reused()
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var (near, far) = DuplexStream.Create();
        await using var client = new ServerSession(
            near,
            reset: static () => { },
            static () => null,
            TimeProvider.System
        );
        var server = new YamuxSession(far, isClient: false, TimeProvider.System);
        var running = server.RunAsync(stop.Token);
        var admission = new CallAdmission(
            FairQueue.CreateForProcess(TimeProvider.System),
            IPAddress.Loopback,
            null,
            TimeProvider.System
        );
        var oneCall = new CallServer(this, static _ => true, admission) { FirstCallArrived = static () => { } };

        // The second reply follows the end of the first stream, so the client has seen that end.
        var first = WriteAsync();
        var second = WriteAsync();
        await (await ServeAsync()).DisposeAsync();
        await first;
        await using var open = await ServeAsync();
        await second;

        var onOpenStream = WriteAsync();
        var onNewStream = WriteAsync();
        await oneCall.ServeAsync(open, stop.Token);
        await using var added = await ServeAsync();

        Assert.True((await onOpenStream).Value && (await onNewStream).Value);
        stop.Cancel();
        await running;

        Task<RpcResult<bool>> WriteAsync() => client.CallAsync(KvMethods.Apply, new KvsRequest(), stop.Token).AsTask();

        async Task<Stream> ServeAsync()
        {
            var stream = Assert.IsType<YamuxStream>(await server.AcceptAsync(stop.Token));
            await oneCall.ServeAsync(stream, stop.Token);
            return stream;
        }
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => new((TReply)(object)true);
}
