using System.IO.Pipelines;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// The output of a connection, which sends one contiguous buffer for each flush. Kestrel's own output to a socket uses
/// a pipe and a send loop, which cost a copy and several locks. Its output to a TLS stream makes one TLS record and one
/// system call for each block of 4 KiB.
/// </summary>
/// <remarks>
/// Kestrel flushes at the end of each response, and neither writes nor completes during a flush. It aborts a slow flush
/// by closing the socket.
/// </remarks>
/// <param name="send">Sends all of the bytes.</param>
/// <param name="original">Kestrel's output, which stays empty. Completing it closes the connection.</param>
internal sealed class DirectOutput(Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> send, PipeWriter original)
    : PipeWriter
{
    private readonly ResponseBuffer _buffer = new();

    /// <summary>Wraps a connection handler, and sends its output to the socket.</summary>
    public static ConnectionDelegate ToSocket(ConnectionDelegate serve) =>
        connection =>
        {
            var socket = connection.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket;
            Install(connection, (bytes, cancellationToken) => SendAllAsync(socket, bytes, cancellationToken));
            return serve(connection);
        };

    /// <summary>Wraps a handler that runs after the TLS handshake, and sends its output to the TLS stream.</summary>
    public static ConnectionDelegate ToTlsStream(ConnectionDelegate serve) =>
        connection =>
        {
            Install(connection, connection.Features.GetRequiredFeature<ISslStreamFeature>().SslStream.WriteAsync);
            return serve(connection);
        };

    public override Memory<byte> GetMemory(int sizeHint = 0) => _buffer.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => _buffer.GetSpan(sizeHint);

    public override void Advance(int bytes) => _buffer.Advance(bytes);

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        SendAsync(_buffer.Written, cancellationToken);

    /// <summary>The TLS stream writes its records with this method, which sends them without a copy.</summary>
    public override ValueTask<FlushResult> WriteAsync(
        ReadOnlyMemory<byte> source,
        CancellationToken cancellationToken = default
    ) => _buffer.Length == 0 ? SendAsync(source, cancellationToken) : base.WriteAsync(source, cancellationToken);

    /// <summary>Kestrel calls this only if a handler does. Our handlers use cancellation tokens instead.</summary>
    public override void CancelPendingFlush() => throw new NotSupportedException();

    public override void Complete(Exception? exception = null) => original.Complete(exception);

    private static void Install(
        ConnectionContext connection,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> send
    ) =>
        connection.Transport = new DuplexPipe(
            connection.Transport.Input,
            new DirectOutput(send, connection.Transport.Output)
        );

    private static async ValueTask SendAllAsync(
        Socket socket,
        ReadOnlyMemory<byte> bytes,
        CancellationToken cancellationToken
    )
    {
        while (!bytes.IsEmpty)
        {
            bytes = bytes[await socket.SendAsync(bytes, cancellationToken)..];
        }
    }

    private async ValueTask<FlushResult> SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            if (!bytes.IsEmpty)
            {
                await send(bytes, cancellationToken);
            }

            return default;
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            await original.CompleteAsync();
            return new FlushResult(isCanceled: false, isCompleted: true);
        }
        finally
        {
            _buffer.Release();
        }
    }
}
