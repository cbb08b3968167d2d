using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Proxy.Streams;

/// <summary>
/// Owns a connected socket, with or without TLS. One task may read while another writes, and any task may call
/// <see cref="Abort"/>.
/// </summary>
internal sealed class Connection : IDisposable
{
    private static readonly TimeSpan DeliveryTimeMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan DeliveryPollInterval = TimeSpan.FromMilliseconds(20);

    private readonly SocketStream _plain;

    public Connection(Socket socket)
    {
        Socket = socket;
        Stream = _plain = new SocketStream(socket);
    }

    public Socket Socket { get; }

    public Stream Stream { get; private set; }

    /// <summary>Whether an exception of a read or a write only says that a connection has ended.</summary>
    public static bool HasEnded(Exception failure) =>
        failure
            is IOException
                or SocketException
                or ObjectDisposedException
                or OperationCanceledException
                or AuthenticationException;

    /// <summary>Pushes bytes back, so that the next reads return them again. Call it only before TLS starts.</summary>
    public void Unread(ReadOnlyMemory<byte> bytes) => _plain.Unread = bytes;

    /// <summary>Wraps the stream in TLS. The caller performs the handshake.</summary>
    public SslStream StartTls()
    {
        var secured = new TlsStream(_plain);
        Stream = secured;
        return secured;
    }

    /// <summary>
    /// Continues all later reads and writes on the thread that polls the socket, which saves two context switches for
    /// each. That thread serves many connections. Call this after the handshake, and move other slow work to the thread
    /// pool with <see cref="Task.Yield"/>.
    /// </summary>
    public void CompleteInline() => InlineCompletions.Enable(Socket);

    /// <summary>Half-closes the connection. Reading is still possible.</summary>
    public async Task EndSendingAsync()
    {
        if (Stream is TlsStream secured)
        {
            await secured.EndSendingAsync();
        }

        Socket.Shutdown(SocketShutdown.Send);
    }

    /// <summary>
    /// Waits up to 30 s until the peer has acknowledged everything that was written, because a reset would discard the
    /// rest. A cancellation ends the wait without an exception.
    /// </summary>
    public async Task WaitForDeliveryAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        while (
            !cancellationToken.IsCancellationRequested
            && TcpState.Read(Socket).HasUndeliveredBytes
            && time.GetElapsedTime(began) < DeliveryTimeMax
        )
        {
            await Task.Delay(DeliveryPollInterval, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Like <see cref="Abort"/>, but the peer always sees a reset and not a normal close.</summary>
    public void Reset()
    {
        try
        {
            Socket.LingerState = new LingerOption(enable: true, seconds: 0);
        }
        catch (Exception ended) when (HasEnded(ended))
        {
            // The connection is already closed.
        }

        Abort();
    }

    /// <summary>Closes the socket, so that the reads and writes in progress fail.</summary>
    public void Abort() => Socket.Dispose();

    public void Dispose()
    {
        Stream.Dispose();
        _plain.Dispose();
    }

    private sealed class SocketStream(Socket socket) : NetworkStream(socket, ownsSocket: true)
    {
        // A peer that always has more to send would otherwise keep the polling thread for itself.
        private const int ReadsWithoutWaitingMax = 16;

        private int _readsWithoutWaiting;

        public ReadOnlyMemory<byte> Unread { get; set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (!Unread.IsEmpty)
            {
                return ValueTask.FromResult(TakeUnread(buffer));
            }

            if (++_readsWithoutWaiting > ReadsWithoutWaitingMax)
            {
                return ReadOnPoolAsync(buffer, cancellationToken);
            }

            var reading = base.ReadAsync(buffer, cancellationToken);
            if (!reading.IsCompleted)
            {
                _readsWithoutWaiting = 0;
            }

            return reading;
        }

        private async ValueTask<int> ReadOnPoolAsync(Memory<byte> buffer, CancellationToken cancellationToken)
        {
            _readsWithoutWaiting = 0;
            await Task.Yield();
            return await base.ReadAsync(buffer, cancellationToken);
        }

        private int TakeUnread(Memory<byte> buffer)
        {
            var count = Math.Min(buffer.Length, Unread.Length);
            Unread[..count].CopyTo(buffer);
            Unread = count == Unread.Length ? default : Unread[count..];
            return count;
        }
    }
}
