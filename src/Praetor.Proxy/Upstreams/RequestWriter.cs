using System.Buffers;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Upstreams;

/// <summary>Writes one request in HTTP/1.1 (RFC 9112).</summary>
internal sealed class RequestWriter(OutgoingRequest request, PipeWriter output)
{
    // Together with its chunk header, a piece of the body fits into one buffer of the output.
    private const int PieceLengthMax = Http1Connection.BufferLength - 64;

    private volatile bool _hasWrittenAll;

    /// <summary>
    /// True from just before the last bytes are sent. A response that arrives earlier cannot depend on the whole
    /// request.
    /// </summary>
    public bool HasWrittenAll => _hasWrittenAll;

    /// <summary>Whether the request asks the upstream to close the connection after its response.</summary>
    public bool ClosesConnection { get; init; }

    /// <summary>Writes the request line and the headers into the output, but does not send them yet.</summary>
    /// <exception cref="FormatException">The target or a header contains a character that is not allowed.</exception>
    public void WriteHead()
    {
        if (request.Target.AsSpan().ContainsAnyExceptInRange('!', '~') || !HeaderSyntax.IsValue(request.Authority))
        {
            throw new FormatException("The target or the host contains a character that is not allowed.");
        }

        WriteLine(request.Method, " ", request.Target, " HTTP/1.1");
        WriteLine("Host: ", request.Authority);
        foreach (var (name, value) in request.ForwardedHeaders(joinsValues: true))
        {
            WriteLine(name, ": ", value);
        }

        if (ClosesConnection)
        {
            WriteLine("Connection: close");
        }

        if (request.IsWebSocket)
        {
            WriteLine("Connection: Upgrade\r\nUpgrade: websocket");
        }
        else if (request.Length is { } length)
        {
            WriteLine("Content-Length: ", length.ToString(CultureInfo.InvariantCulture));
        }
        else if (request.Body is not null)
        {
            WriteLine("Transfer-Encoding: chunked");
        }

        WriteLine();
    }

    /// <summary>Sends the head, and then each piece of the body as it arrives from the client.</summary>
    /// <param name="cancellationToken">
    /// Ends a wait for the client. To end a wait for the upstream, close the socket.
    /// </param>
    public async Task SendAsync(CancellationToken cancellationToken)
    {
        if (request.Body is { } body)
        {
            await WriteBodyAsync(body, cancellationToken);
        }

        _hasWrittenAll = true;
        await output.FlushAsync(CancellationToken.None);
    }

    private async Task WriteBodyAsync(RequestBody body, CancellationToken cancellationToken)
    {
        var lengthLeft = request.Length;
        var buffer = ArrayPool<byte>.Shared.Rent(PieceLengthMax);
        var reading = body.ReadAsync(buffer.AsMemory(0, PieceLengthMax), cancellationToken).AsTask();
        try
        {
            while (true)
            {
                // Bytes that are available together leave in one write. So does the head with a small body.
                if (!reading.IsCompleted || (output.UnflushedBytes >= PieceLengthMax / 2 && !body.HasEnded))
                {
                    await output.FlushAsync(CancellationToken.None);
                }

                var count = await reading;
                WritePiece(buffer.AsSpan(0, count), isChunked: lengthLeft is null);
                _hasWrittenAll = (lengthLeft -= count) == 0;
                if (count == 0)
                {
                    return;
                }

                reading = body.ReadAsync(buffer.AsMemory(0, PieceLengthMax), cancellationToken).AsTask();
            }
        }
        finally
        {
            // After a failed write, the read still owns the buffer until it is cancelled.
            await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>An empty piece is the last chunk.</summary>
    private void WritePiece(ReadOnlySpan<byte> piece, bool isChunked)
    {
        if (isChunked)
        {
            WriteLine(piece.Length.ToString("x", CultureInfo.InvariantCulture));
        }

        output.Write(piece);
        if (isChunked)
        {
            WriteLine();
        }
    }

    private void WriteLine(params ReadOnlySpan<string> parts)
    {
        var length = "\r\n".Length;
        foreach (var part in parts)
        {
            length += part.Length;
        }

        var line = output.GetSpan(length);
        foreach (var part in parts)
        {
            line = line[Encoding.Latin1.GetBytes(part, line)..];
        }

        "\r\n"u8.CopyTo(line);
        output.Advance(length);
    }
}
