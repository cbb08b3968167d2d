using System.IO.Pipelines;
using System.Net;
using System.Net.Security;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Http.Serving;

/// <summary>
/// Wraps Kestrel's TLS handshake to report why it fails, because Kestrel only closes the connection. This class is also
/// the connection's output, because the first write is the only sign that the client's first message has been read.
/// </summary>
internal sealed class HttpsHandshake(PipeWriter output, HttpsListeners https, HandshakeLimit limit) : PipeWriter
{
    // The same response as from Go's server.
    private static readonly byte[] PlainRejection =
        "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"u8.ToArray();

    // The alert has to wait only if the client has stopped reading. The connection then closes without the alert.
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    // Set until the first write, if a client certificate is required.
    private SslStream? _requesting;

    // What to report if the connection ends now; null for nothing.
    private string? _fault;

    private SslServerAuthenticationOptions? _options;

    /// <summary>Makes a listener speak TLS.</summary>
    public static void AddTo(ListenOptions listen, HttpsListeners https, FairQueue queue)
    {
        listen.Use(serve => connection => ServeAsync(connection, serve, https, queue));
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                HandshakeTimeout = https.HandshakeTimeout,
                OnConnection = client =>
                    ValueTask.FromResult(FromConnection(client.Connection).Begin(client.SslStream)),
            }
        );
        listen.Use(serve =>
            async connection =>
            {
                FromConnection(connection).End();
                await serve(connection);
                await NotifyCloseAsync(connection.Features.GetRequiredFeature<ISslStreamFeature>().SslStream);
            }
        );
    }

    public override ValueTask<FlushResult> WriteAsync(
        ReadOnlyMemory<byte> source,
        CancellationToken cancellationToken = default
    )
    {
        if (_requesting is { } tls)
        {
            _requesting = null;
            https.CertificateRequested(tls);
        }

        return output.WriteAsync(source, cancellationToken);
    }

    public override Memory<byte> GetMemory(int sizeHint = 0) => output.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => output.GetSpan(sizeHint);

    public override void Advance(int bytes) => output.Advance(bytes);

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        output.FlushAsync(cancellationToken);

    public override void CancelPendingFlush() => output.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => output.Complete(exception);

    private static HttpsHandshake FromConnection(ConnectionContext connection) =>
        connection.Features.GetRequiredFeature<HttpsHandshake>();

    private static async Task ServeAsync(
        ConnectionContext connection,
        ConnectionDelegate serve,
        HttpsListeners https,
        FairQueue queue
    )
    {
        var transport = connection.Transport;
        if (await FirstByteAsync(transport.Input, https.HandshakeTimeout) is not { } first)
        {
            return;
        }

        // A letter indicates a plain HTTP method. No TLS record begins with a letter.
        if (char.IsAsciiLetterUpper((char)first))
        {
            await transport.Output.WriteAsync(PlainRejection);
            https.Rejected(connection.RemoteEndPoint, "the client sent an HTTP request to an HTTPS server");
            return;
        }

        using var limit = new HandshakeLimit(queue, (connection.RemoteEndPoint as IPEndPoint)?.Address);
        var handshake = new HttpsHandshake(transport.Output, https, limit);
        connection.Features.Set(handshake);
        connection.Transport = new DuplexPipe(new HandshakeReader(transport.Input, limit), handshake);
        await serve(connection);
        if (handshake._fault is { } fault)
        {
            https.Rejected(connection.RemoteEndPoint, fault);
        }
    }

    /// <summary>
    /// Leaves the byte in the input. Null if the client closes the connection or sends nothing in time.
    /// </summary>
    private static async ValueTask<byte?> FirstByteAsync(PipeReader input, TimeSpan timeout)
    {
        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            var read = await input.ReadAsync(deadline.Token);
            byte? first = read.Buffer.FirstSpan is [var it, ..] ? it : null;
            input.AdvanceTo(read.Buffer.Start);
            return first;
        }
        catch (Exception ended) when (ended is OperationCanceledException or IOException)
        {
            // This is not worth reporting, because load balancers probe ports this way.
            return null;
        }
    }

    private SslServerAuthenticationOptions Begin(SslStream tls)
    {
        // After a HelloRetryRequest, .NET calls this again, and rejects other options.
        var options = _options ??= https.Tls(reason => _fault = reason);
        if (options.ClientCertificateRequired)
        {
            _requesting = tls;
            _fault =
                "the handshake ended early: the client has no certificate, does not trust this agent's certificate, "
                + "or supports only other TLS versions";
        }
        else
        {
            // Without the client's certificates a handshake is cheap.
            limit.Dispose();
        }

        return options;
    }

    private void End()
    {
        _fault = null;
        limit.Dispose();
    }

    /// <summary>Sends the alert <c>close_notify</c>, which Kestrel omits. Without it, OpenSSL reports an error.</summary>
    private static async Task NotifyCloseAsync(SslStream tls)
    {
        try
        {
            await TlsStream.EndSendingUnsharedAsync(tls).WaitAsync(CloseTimeout);
        }
        catch (Exception ended) when (ended is IOException or InvalidOperationException or TimeoutException)
        {
            // The connection is broken or stalled, or a handler has abandoned a read. It closes without the alert.
        }
    }
}
