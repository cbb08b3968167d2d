using System.Security.Cryptography;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Network;

/// <summary>
/// Opens a new connection for each request. Login and signing requests are rare, so no connection is kept in memory
/// between requests.
/// </summary>
/// <param name="time">Measures the time limit.</param>
public sealed class SocketWebClient(TimeProvider time) : IWebClient
{
    // The largest responses are key sets with certificate chains: some tens of kilobytes.
    private const int ResponseBytesMax = 1 << 20;

    // Several requests of one login fit into the 60 seconds for which a client agent waits for a server.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(15);

    /// <inheritdoc/>
    public async Task<WebReply> SendAsync(WebCall request, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(ResponseTimeMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        using var network = new HttpMessageInvoker(HandlerFor(request));
        using var message = BuildMessage(request);
        try
        {
            using var response = await network.SendAsync(message, ended.Token);
            await response.Content.LoadIntoBufferAsync(ResponseBytesMax, ended.Token);
            return new WebReply((int)response.StatusCode, await response.Content.ReadAsByteArrayAsync(ended.Token));
        }
        catch (HttpRequestException failure)
        {
            throw new IOException(failure.GetBaseException().Message, failure);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"no response within {ResponseTimeMax.TotalSeconds} s");
        }
    }

    private static OutgoingHttp HandlerFor(WebCall request)
    {
        var trust =
            request.CACertificates.Length == 0
                ? CertificateTrust.Machine
                : CertificateTrust.FromPem(request.CACertificates)
                    ?? throw new IOException("the CA certificate cannot be used");
        var tls = new TlsClient
        {
            Trust = request.TrustsAnyServer ? null : trust,
            Certificate = LoadCertificate(request),
        };
        var hasNoSecrets = request is { Method: null, Body: null, Headers: [] };
        return new OutgoingHttp(tls) { Redirects = hasNoSecrets ? RedirectPolicy.KeepTls : RedirectPolicy.None };
    }

    private static OwnCertificate? LoadCertificate(WebCall request)
    {
        try
        {
            return request.Certificate is var (chain, key) ? OwnCertificate.FromPem(chain, key) : null;
        }
        catch (CryptographicException wrong)
        {
            throw new IOException($"the client's certificate cannot be used: {wrong.Message}", wrong);
        }
    }

    private static HttpRequestMessage BuildMessage(WebCall request)
    {
        if (request.ServerName.Length > 0 && Uri.CheckHostName(request.ServerName) == UriHostNameType.Unknown)
        {
            throw new IOException("the server name is not a valid host name");
        }

        var method = HttpMethod.Parse(request.Method ?? (request.Body is null ? "GET" : "POST"));
        var message = new HttpRequestMessage(method, request.Url)
        {
            Content = request.Body is null ? null : new ByteArrayContent(Encoding.UTF8.GetBytes(request.Body)),
        };
        if (request.ServerName.Length > 0)
        {
            // The handler takes the TLS server name from this header.
            message.Headers.TryAddWithoutValidation("Host", request.ServerName);
        }

        foreach (var (name, value) in request.Headers)
        {
            if (!message.Headers.TryAddWithoutValidation(name, value))
            {
                message.Content?.Headers.TryAddWithoutValidation(name, value);
            }
        }

        return message;
    }
}
