using System.IO.Pipelines;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// The output of an HTTP/1 connection without TLS. Each flush sends one buffer directly. Kestrel's own output uses a
/// pipe and a send loop, which cost several locks and a list of pinned buffers for each response.
/// </summary>
/// <remarks>
/// Kestrel flushes at the end of each response, and neither writes nor completes during a flush. It aborts a slow flush
/// by closing the socket.
/// </remarks>
/// <param name="socket">Belongs to Kestrel.</param>
/// <param name="original">Kestrel's output, which stays empty. Completing it closes the connection.</param>
internal sealed class SocketOutput(Socket socket, PipeWriter original) : PipeWriter
{
    private readonly ResponseBuffer _buffer = new();

    /// <summary>Wraps a connection handler, and replaces its output.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate serve) =>
        connection =>
        {
            var (transport, socket) = (
                connection.Transport,
                connection.Features.GetRequiredFeature<IConnectionSocketFeature>().Socket
            );
            connection.Transport = new DuplexPipe(transport.Input, new SocketOutput(socket, transport.Output));
            return serve(connection);
        };

    public override Memory<byte> GetMemory(int sizeHint = 0) => _buffer.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => _buffer.GetSpan(sizeHint);

    public override void Advance(int bytes) => _buffer.Advance(bytes);

    public override async ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        try
        {
            for (var unsent = _buffer.Written; !unsent.IsEmpty; )
            {
                unsent = unsent[await socket.SendAsync(unsent, cancellationToken)..];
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

    /// <summary>Kestrel calls this only if a handler does. Our handlers use cancellation tokens instead.</summary>
    public override void CancelPendingFlush() => throw new NotSupportedException();

    public override void Complete(Exception? exception = null) => original.Complete(exception);
}
