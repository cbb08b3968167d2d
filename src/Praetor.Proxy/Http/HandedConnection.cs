using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy.Http;

/// <summary>Presents an accepted connection to Kestrel, without transferring ownership of the socket.</summary>
internal sealed class HandedConnection : DefaultConnectionContext
{
    // The writer sends each of its buffers separately, so one buffer must hold the largest piece of a response.
    private static readonly StreamPipeWriterOptions Writing = new(minimumBufferSize: 64 * 1024, leaveOpen: true);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Never disposed. It has no timer or wait handle, and may be cancelled after Kestrel has closed the connection.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _closed = new();
#pragma warning restore CA2213

    private readonly RequestDelegate _handler;
    private Func<bool>? _hasRequestEnded;

    public HandedConnection(Downstream downstream, PipeReader input, RequestDelegate handler)
        : base("")
    {
        (Downstream, _handler, ConnectionClosed) = (downstream, handler, _closed.Token);
        Transport = new Duplex(input, PipeWriter.Create(downstream.Connection.Stream, Writing));
        Features.Set(this);
    }

    public Downstream Downstream { get; }

    /// <summary>Null unless the connection uses HTTP/2.</summary>
    public GoAwayWriter? GoAway { get; private set; }

    /// <summary>Completes when Kestrel no longer uses it.</summary>
    public Task Ended => _ended.Task;

    /// <summary>How many bytes the client has sent after Kestrel stopped reading.</summary>
    public long BytesDiscarded { get; private set; }

    /// <summary>Charges the connection for what Kestrel will hold. Call it once, before Kestrel gets the connection.</summary>
    public void AddMeter(bool isHttp2, ConnectionCharge charge, MeteredPool pool)
    {
        if (isHttp2)
        {
            GoAway = new GoAwayWriter(Transport.Output, Downstream.Connection.Stream);
            Transport = new Http2Meter(
                new Duplex(Transport.Input, GoAway),
                charge,
                MemoryCosts.Http2Stream,
                HttpServer.StreamsMax
            )
            {
                AllowsLargeTrailers = true,
            };
            Features.Set<IMemoryPoolFeature>(new PoolFeature(pool));
        }
        else
        {
            Transport = new Http1Meter(Transport, charge);
        }
    }

    /// <summary>Runs the handler for one request, whose head Kestrel has read.</summary>
    public Task ServeAsync(HttpContext context)
    {
        if (Transport is Http1Meter meter)
        {
            meter.BeginRequest(
                isChunked: context.Request.Headers.TransferEncoding.Count > 0,
                _hasRequestEnded ??= DetectEnd(context.Features.GetRequiredFeature<IHttpRequestFeature>())
            );
        }

        return _handler(context);

        // Kestrel uses one object for all requests of an HTTP/1.1 connection.
        static Func<bool> DetectEnd(IHttpRequestFeature request) => () => request.RawTarget is null;
    }

    public ValueTask DiscardAsync(ReadOnlyMemory<byte> bytes)
    {
        BytesDiscarded += bytes.Length;
        return ValueTask.CompletedTask;
    }

    /// <summary>Makes Kestrel cancel the open requests.</summary>
    public void ClientLeft() =>
        ThreadPool.UnsafeQueueUserWorkItem(static source => source.Cancel(), _closed, preferLocal: false);

    // The failing read would also call ClientLeft, but not while it is waiting for space in the pipe.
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

    private sealed record PoolFeature(MemoryPool<byte> MemoryPool) : IMemoryPoolFeature;
}
