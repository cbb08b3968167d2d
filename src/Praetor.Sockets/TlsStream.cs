using System.Net.Security;
using System.Runtime.CompilerServices;

namespace Praetor.Sockets;

/// <summary>
/// A TLS stream that one task can half-close while another task reads. Only this class sends the alert
/// <c>close_notify</c>, and the build rejects <see cref="SslStream.ShutdownAsync"/> in all other projects.
/// </summary>
/// <remarks>
/// <see cref="SslStream"/> locks its reads and writes against each other, but its shutdown takes no lock. Two threads
/// are then inside OpenSSL for one connection, which corrupts the native heap. A read of this class therefore holds a
/// gate, except while it waits for the transport, and the shutdown takes that gate.
/// </remarks>
public sealed class TlsStream : SslStream
{
    private readonly GatedTransport _transport;

    // Never disposed. It has no wait handle, and a write may still release it after the stream has been closed.
#pragma warning disable CA2213
    private readonly SemaphoreSlim _writing = new(1);
#pragma warning restore CA2213

    /// <summary>Wraps a connection. The caller performs the handshake, and uses only asynchronous I/O.</summary>
    /// <param name="transport">Owned by the result.</param>
    public TlsStream(Stream transport)
        : base(new GatedTransport(transport)) => _transport = (GatedTransport)InnerStream;

    /// <summary>
    /// Sends <c>close_notify</c> on a stream that only the calling task still uses, such as one that Kestrel has
    /// created and has finished with. The caller may read again afterwards.
    /// </summary>
    /// <exception cref="InvalidOperationException">A read is in progress. Nothing has been sent.</exception>
    /// <exception cref="IOException">The connection is broken.</exception>
    public static async Task EndSendingUnsharedAsync(SslStream tls)
    {
        try
        {
            // SslStream rejects a second read. That is its only public sign of a read in progress.
            _ = await tls.ReadAsync(Memory<byte>.Empty, new CancellationToken(canceled: true));
        }
        catch (NotSupportedException nested)
        {
            throw new InvalidOperationException("The TLS stream cannot be shut down during a read.", nested);
        }
        catch (Exception alone) when (alone is OperationCanceledException or IOException)
        {
            // The read was admitted, so no other read is in progress. The shutdown reports a broken connection.
        }

        await tls.ShutdownAsync();
    }

    /// <summary>
    /// Sends <c>close_notify</c> after the write that is in progress, if any. Reading stays possible.
    /// </summary>
    /// <exception cref="IOException">The connection is broken.</exception>
    public async Task EndSendingAsync()
    {
        await _writing.WaitAsync(CancellationToken.None);
        try
        {
            Task sending;
            await _transport.Gate.WaitAsync(CancellationToken.None);
            try
            {
                // This call has left OpenSSL when it returns. The peer may accept the alert only after we have read on.
                sending = ShutdownAsync();
            }
            finally
            {
                _transport.Gate.Release();
            }

            await sending;
        }
        finally
        {
            _writing.Release();
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        await _transport.Gate.WaitAsync(CancellationToken.None);
        if (_transport.HasReader)
        {
            _transport.Gate.Release();
            throw new NotSupportedException("Another read of the TLS stream is in progress.");
        }

        _transport.HasReader = true;
        try
        {
            return await base.ReadAsync(buffer, cancellationToken);
        }
        finally
        {
            _transport.HasReader = false;
            _transport.Gate.Release();
        }
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        await _writing.WaitAsync(cancellationToken);
        try
        {
            await base.WriteAsync(buffer, cancellationToken);
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>Opens the gate for as long as a read waits for bytes.</summary>
    private sealed class GatedTransport(Stream transport) : AsyncStream
    {
        /// <summary>Held by a read or by the shutdown. It is never disposed, because it has no wait handle.</summary>
        public SemaphoreSlim Gate { get; } = new(1);

        /// <summary>False during the handshake, whose reads do not hold the gate.</summary>
        public bool HasReader { get; set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var reading = transport.ReadAsync(buffer, cancellationToken);
            return reading.IsCompleted || !HasReader ? reading : WaitOutsideAsync(reading);
        }

        [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
        private async ValueTask<int> WaitOutsideAsync(ValueTask<int> reading)
        {
            Gate.Release();
            try
            {
                return await reading;
            }
            finally
            {
                await Gate.WaitAsync(CancellationToken.None);
            }
        }

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => transport.WriteAsync(buffer, cancellationToken);

        public override Task FlushAsync(CancellationToken cancellationToken) => transport.FlushAsync(cancellationToken);

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                transport.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
