using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Net;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;

namespace Praetor.Grpc.Serving;

/// <summary>
/// A Kestrel listener without a socket. It supplies the connections that the server port has already accepted.
/// </summary>
internal sealed class ServerPortListener(FairQueue queue) : IConnectionListenerFactory, IConnectionListener
{
    /// <summary>The address in Kestrel's options that selects this listener instead of a socket.</summary>
    public static readonly EndPoint ListenAddress = new HandedEndPoint();

    // Kestrel normally accepts connections at once. If the queue is full, ServeAsync waits.
    private readonly Channel<HandedConnection> _handed = Channel.CreateBounded<HandedConnection>(64);
    private long _count;

    public EndPoint EndPoint => ListenAddress;

    /// <summary>Hands a connection to Kestrel; completes when Kestrel has ended it.</summary>
    public async Task ServeAsync(Stream stream, IPAddress client, CancellationToken stopping)
    {
        var id = Interlocked.Increment(ref _count).ToString(CultureInfo.InvariantCulture);
        await using var paced = new BackPressureStream(stream);
        var connection = new HandedConnection(id, paced, queue.Connections)
        {
            RemoteEndPoint = new IPEndPoint(client, 0),
        };
        using var charge = connection.Charge;
        await _handed.Writer.WriteAsync(connection, stopping);
        await using var stop = stopping.Register(connection.Abort);
        await connection.Ended;
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IConnectionListener>(this);

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
        await _handed.Reader.WaitToReadAsync(cancellationToken) && _handed.Reader.TryRead(out var connection)
            ? connection
            : null;

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        _handed.Writer.TryComplete();
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync() => UnbindAsync(CancellationToken.None);

    private sealed class HandedEndPoint : EndPoint
    {
        public override string ToString() => "the server port";
    }

    /// <summary>Adapts a stream to Kestrel's connection type. The caller keeps ownership of the stream.</summary>
    private sealed class HandedConnection : DefaultConnectionContext, IMemoryPoolFeature
    {
        private static readonly StreamPipeReaderOptions Reading = new(leaveOpen: true);
        private static readonly StreamPipeWriterOptions Writing = new(leaveOpen: true);

        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly Duplex _pipe;

        // Never disposed: it has no timer and no wait handle. The framework's own source is disposed while its
        // cancellation still waits for a thread, and the exception then ends the process.
#pragma warning disable CA2213
        private readonly CancellationTokenSource _closed = new();
#pragma warning restore CA2213

        public HandedConnection(string id, Stream stream, ConnectionBudget budget)
            : base(id)
        {
            ConnectionClosed = _closed.Token;
            Charge = budget.Open(() =>
                ThreadPool.UnsafeQueueUserWorkItem(static it => it.CloseAtOnce(), this, preferLocal: false)
            );
            _pipe = new Duplex(PipeReader.Create(stream, Reading), PipeWriter.Create(stream, Writing));
            var meter = new Http2Meter(_pipe, Charge, MemoryCosts.Http2Stream, GrpcServer.StreamsMax);
            Transport = meter;
            MemoryPool = new MeteredPool(Charge);
            Features.Set<IMemoryPoolFeature>(this);
            Features.Set(meter);
        }

        public ConnectionCharge Charge { get; }

        public MemoryPool<byte> MemoryPool { get; }

        public Task Ended => _ended.Task;

        public override void Abort(ConnectionAbortedException abortReason) =>
            ThreadPool.UnsafeQueueUserWorkItem(static source => source.Cancel(), _closed, preferLocal: false);

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            _ended.TrySetResult();
        }

        /// <summary>After a mere abort, Kestrel would keep the streams until its pending read and write end.</summary>
        private void CloseAtOnce()
        {
            _closed.Cancel();
            _pipe.Input.CancelPendingRead();
            _pipe.Output.CancelPendingFlush();
        }
    }

    private sealed record Duplex(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
