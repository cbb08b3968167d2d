using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy.Http;

/// <summary>An accepted connection as Kestrel sees it. The socket stays its owner's.</summary>
internal sealed class HandedConnection : DefaultConnectionContext
{
    // The writer sends each of its buffers separately, so one buffer must hold the largest piece of a response.
    private static readonly StreamPipeWriterOptions Writing = new(minimumBufferSize: 64 * 1024, leaveOpen: true);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Never disposed: it has no timer and no wait handle, and is cancelled also after Kestrel has ended the connection.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _closed = new();
#pragma warning restore CA2213

    public HandedConnection(Downstream downstream, PipeReader input, RequestDelegate handler)
        : base("")
    {
        (Downstream, Handler, ConnectionClosed) = (downstream, handler, _closed.Token);
        Transport = new Duplex(input, PipeWriter.Create(downstream.Connection.Stream, Writing));
        Features.Set(this);
    }

    public Downstream Downstream { get; }

    /// <summary>Serves each of its requests.</summary>
    public RequestDelegate Handler { get; }

    /// <summary>Completes when Kestrel no longer uses it.</summary>
    public Task Ended => _ended.Task;

    /// <summary>How many bytes the client has sent after Kestrel stopped reading.</summary>
    public long BytesDiscarded { get; private set; }

    public ValueTask DiscardAsync(ReadOnlyMemory<byte> bytes)
    {
        BytesDiscarded += bytes.Length;
        return ValueTask.CompletedTask;
    }

    /// <summary>Has Kestrel cancel the open requests.</summary>
    public void ClientLeft() =>
        ThreadPool.UnsafeQueueUserWorkItem(static source => source.Cancel(), _closed, preferLocal: false);

    // The failed read then calls ClientLeft, unless it waits for room in the pipe.
    public override void Abort(ConnectionAbortedException abortReason)
    {
        Downstream.Connection.Abort();
        ClientLeft();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _ended.TrySetResult();
    }

    private sealed record Duplex(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
