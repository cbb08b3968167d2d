using System.Buffers;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;

namespace Praetor.ServerCalls.Snapshots;

/// <summary>
/// Implements both sides of the snapshot protocol, whose connections begin with the byte 5. The client sends the
/// request, then the archive for a restore, and half-closes the connection. The server sends the reply, then the
/// archive for a save, and closes the connection.
/// </summary>
public static class SnapshotConnection
{
    // A request or reply has a dozen short fields and an error text.
    private const int MessageBytesMax = 64 * 1024;

    // The buffer size of Stream.CopyToAsync.
    private const int CopyBytes = 80 * 1024;

    // Clients send the request with the first byte. A connection without one is closed.
    private static readonly TimeSpan RequestTimeMax = TimeSpan.FromSeconds(30);

    // Clients half-close right after the request. This timeout matters only for a client that does not.
    private static readonly TimeSpan EndOfRequestMax = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Serves the request of a connection whose first byte was read. The caller closes the connection.
    /// </summary>
    /// <exception cref="IOException">The connection broke.</exception>
    /// <exception cref="WireFormatException">The client sent a malformed request.</exception>
    public static async Task ServeAsync(
        Stream connection,
        ISnapshotLink link,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var late = new ResettableTimeout(RequestTimeMax, time, cancellationToken);
        var request = WireRecords.Decode<SnapshotRequest>(await ReadMessageAsync(connection, late.Token));
        if (request.Op == SnapshotOp.Restore)
        {
            var rejection = await link.RestoreAsync(request, connection, cancellationToken);
            await SendAsync(
                connection,
                new SnapshotReply { Error = rejection?.Text ?? "", PraetorErrorCode = rejection?.Code.Name ?? "" },
                cancellationToken
            );
            return;
        }

        var result = await link.SaveAsync(request, cancellationToken);
        if (!result.TryGet(out var saved, out var error))
        {
            await SendAsync(
                connection,
                new SnapshotReply { Error = error.Text, PraetorErrorCode = error.Code.Name },
                cancellationToken
            );
            return;
        }

        await using (saved)
        {
            await SendAsync(connection, saved.Reply, cancellationToken);
            await saved.WriteArchiveAsync(connection, cancellationToken);
        }

        await ReadEndOfRequestAsync(connection, time, cancellationToken);
    }

    /// <summary>
    /// Requests a snapshot from another server. On success, the result owns the connection. Otherwise the connection is
    /// closed.
    /// </summary>
    /// <exception cref="IOException">The connection broke.</exception>
    public static async ValueTask<RpcResult<SavedSnapshot>> SaveAsync(
        SnapshotChannel server,
        SnapshotRequest request,
        CancellationToken cancellationToken
    )
    {
        SavedSnapshot? saved = null;
        try
        {
            var reply = await RequestAsync(server, request, null, cancellationToken);
            if (reply.Error.Length > 0)
            {
                return RpcError.FromReply(reply.Error, reply.PraetorErrorCode);
            }

            saved = new SavedSnapshot(
                reply,
                (output, ending) => GzipCopy.RunAsync(server.Stream, output, ending),
                server.Stream
            );
            return saved;
        }
        finally
        {
            if (saved is null)
            {
                await server.Stream.DisposeAsync();
            }
        }
    }

    /// <summary>Asks another server to restore an archive, and closes the connection.</summary>
    /// <exception cref="IOException">The connection broke: the state may have been restored.</exception>
    public static async ValueTask<RpcError?> RestoreAsync(
        SnapshotChannel server,
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        await using (server.Stream)
        {
            var reply = await RequestAsync(server, request, archive, cancellationToken);
            return reply.Error.Length == 0 ? null : RpcError.FromReply(reply.Error, reply.PraetorErrorCode);
        }
    }

    /// <summary>
    /// Reads the client's half-close, which is a separate record in TLS. A socket that is closed with unread bytes
    /// resets the connection, and the kernel drops the part of the archive that it has not sent yet.
    /// </summary>
    private static async ValueTask ReadEndOfRequestAsync(
        Stream connection,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new ResettableTimeout(EndOfRequestMax, time, cancellationToken);
        try
        {
            await connection.ReadAtLeastAsync(new byte[1], 1, throwOnEndOfStream: false, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            // The client has not half-closed, and may be waiting for the server to close the connection.
        }
    }

    private static async ValueTask<SnapshotReply> RequestAsync(
        SnapshotChannel server,
        SnapshotRequest request,
        Stream? archive,
        CancellationToken cancellationToken
    )
    {
        await SendAsync(server.Stream, request, cancellationToken);
        var closed = await SendArchiveAsync(server, archive ?? Stream.Null, cancellationToken);
        try
        {
            return WireRecords.Decode<SnapshotReply>(await ReadMessageAsync(server.Stream, cancellationToken));
        }
        catch (IOException) when (closed is not null)
        {
            throw new IOException(closed.Message, closed);
        }
    }

    /// <summary>Sends the archive and half-closes the connection.</summary>
    /// <returns>
    /// The write error, or null if everything was sent. A server that rejects an archive replies and closes the
    /// connection without reading the rest. Its reply can still be read, and gives the reason.
    /// </returns>
    private static async ValueTask<IOException?> SendArchiveAsync(
        SnapshotChannel server,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        var buffer = new byte[CopyBytes];
        while (true)
        {
            // Outside of the try: when the archive cannot be read, the server still waits for the rest of it, and there
            // is no reply.
            var read = await archive.ReadAsync(buffer, cancellationToken);
            try
            {
                if (read == 0)
                {
                    await server.EndSending();
                    return null;
                }

                await server.Stream.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
            }
            catch (IOException closed)
            {
                return closed;
            }
        }
    }

    private static async ValueTask SendAsync<T>(Stream connection, T message, CancellationToken cancellationToken)
        where T : IWireRecord<T>
    {
        await connection.WriteAsync(WireRecords.Encode(message), cancellationToken);
        await connection.FlushAsync(cancellationToken);
    }

    /// <summary>
    /// Reads exactly one message, which has no length prefix. The archive that follows must stay in the stream.
    /// </summary>
    private static async ValueTask<byte[]> ReadMessageAsync(Stream connection, CancellationToken cancellationToken)
    {
        var message = new ArrayBufferWriter<byte>(512);
        var extent = new MsgPackExtent();
        while (extent.Measure(message.WrittenSpan, MessageBytesMax) is var length && length > message.WrittenCount)
        {
            if (length > MessageBytesMax)
            {
                throw new WireFormatException(0, $"a message of over {MessageBytesMax} bytes");
            }

            // The message is at least this long.
            var missing = (int)length - message.WrittenCount;
            await connection.ReadExactlyAsync(message.GetMemory(missing)[..missing], cancellationToken);
            message.Advance(missing);
        }

        return message.WrittenSpan.ToArray();
    }
}
