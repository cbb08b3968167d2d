using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Web;
using Praetor.Sockets;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Sends Praetor's own HTTP requests by the rules of Go's client, which Consul uses. It sends a URL as it was written,
/// sends the URL's user as basic authentication, offers HTTP/2 over TLS, uses the <see cref="EnvironmentProxy"/>, and
/// keeps no cookies. After a redirect, the caller's request has the new URL. Thread-safe.
/// </summary>
public sealed class OutgoingHttp : DelegatingHandler
{
    // RFC 9113, section 7. For example, IIS sends this code if it needs a client certificate.
    private const long Http11Required = 0xd;

    /// <param name="tls">Verifies each server for the host of the request.</param>
    public OutgoingHttp(TlsClient tls)
    {
        InnerHandler = Transport = CreateDirectTransport();
        Transport.SslOptions = tls.Options(host: null);
        Transport.UseProxy = true;
        Transport.Proxy = EnvironmentProxy.Current;
        // A request that times out leaves its HTTP/2 connection open, so only a ping detects a dead connection. These
        // are the times of Kubernetes' client.
        Transport.KeepAlivePingDelay = TimeSpan.FromSeconds(30);
        Transport.KeepAlivePingTimeout = TimeSpan.FromSeconds(15);
        Transport.KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests;
    }

    /// <summary>The connections. Set their limits, or another way to connect, before the first request.</summary>
    public SocketsHttpHandler Transport { get; }

    /// <summary>By default, no redirect is followed.</summary>
    public RedirectPolicy Redirects { get; init; }

    /// <summary>Whether an HTTPS server may choose HTTP/2.</summary>
    public bool OffersHttp2 { get; init; } = true;

    /// <summary>
    /// Creates a handler for mesh traffic and gRPC, which must arrive unchanged. The handler connects with
    /// <see cref="Dialer"/>, uses no proxy, follows no redirect, and adds no header.
    /// </summary>
    public static SocketsHttpHandler CreateDirectTransport() =>
        new()
        {
            SslOptions = TlsClient.Default.Options(host: null),
            ConnectCallback = ConnectAsync,
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = null,
            RequestHeaderEncodingSelector = static (_, _) => Encoding.UTF8,
        };

    /// <summary>
    /// Creates a handler for one run of a check or a webhook. As in Consul, the request and each redirect get a new
    /// connection, and each value of a header gets its own line.
    /// </summary>
    public static OutgoingHttp CreateForOneRequest(TlsClient tls, RedirectPolicy redirects) =>
        new(tls)
        {
            Redirects = redirects,
            Transport = { PooledConnectionLifetime = TimeSpan.Zero, PlaintextStreamFilter = PrepareOnlyRequestAsync },
        };

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(request.RequestUri);
        ValidateHeaders(request);
        var redirects = new HttpRedirects(Redirects, request.RequestUri);
        while (true)
        {
            var url = HttpUrl.KeepAsWritten(request.RequestUri);
            if (Transport.UseProxy && Transport.Proxy?.GetProxy(url) == EnvironmentProxy.Invalid)
            {
                throw new UnsentRequestException(
                    $"proxyconnect: {url.Scheme.ToUpperInvariant()}_PROXY is not a valid URL. Correct or unset it."
                );
            }

            var response = await SendToServerAsync(request, url, cancellationToken);
            response.RequestMessage = request;
            try
            {
                if (!redirects.TryFollow(request, response))
                {
                    return response;
                }
            }
            catch (UnsentRequestException)
            {
                response.Dispose();
                throw;
            }

            response.Dispose();
        }
    }

    private async Task<HttpResponseMessage> SendToServerAsync(
        HttpRequestMessage request,
        Uri url,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await base.SendAsync(CopyForSending(request, url), cancellationToken);
        }
        catch (HttpRequestException failure)
            when (failure.InnerException is HttpProtocolException { ErrorCode: Http11Required })
        {
            var copy = CopyForSending(request, url);
            copy.Version = HttpVersion.Version11;
            return await base.SendAsync(copy, cancellationToken);
        }
    }

#pragma warning disable VSTHRD002 // The trace exporter calls this method on its own thread. .NET's Send lacks HTTP/2.
    /// <inheritdoc/>
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        SendAsync(request, cancellationToken).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    ) => new NetworkStream(await Dialer.Streams.ConnectAsync(context.DnsEndPoint, cancellationToken), ownsSocket: true);

    /// <summary>
    /// .NET joins the values of a header with commas, but writes a line break inside a value unchanged. HTTP/2 forbids
    /// line breaks, so the lines can be made only now that the connection's version is known.
    /// </summary>
    private static ValueTask<Stream> PrepareOnlyRequestAsync(
        SocketsHttpPlaintextStreamFilterContext context,
        CancellationToken cancellationToken
    )
    {
        var request = context.InitialRequestMessage;
        if (context.NegotiatedHttpVersion.Major == 1 && request.Method != HttpMethod.Connect)
        {
            AddMissing(request, "Connection", "close");
            foreach (var (name, values) in request.Headers.NonValidated.Where(static it => it.Value.Count > 1).ToList())
            {
                request.Headers.Remove(name);
                request.Headers.TryAddWithoutValidation(name, string.Join($"\r\n{name}: ", values));
            }
        }

        return ValueTask.FromResult(context.PlaintextStream);
    }

    /// <summary>A line break in a value, such as a token, would otherwise inject a header.</summary>
    private static void ValidateHeaders(HttpRequestMessage request)
    {
        foreach (
            var (name, values) in request.Headers.NonValidated.Concat(request.Content?.Headers.NonValidated ?? default)
        )
        {
            if (values.ToString().Any(static it => it is (< ' ' and not '\t') or '\x7f'))
            {
                throw new UnsentRequestException($"net/http: invalid header field value for \"{name}\"");
            }
        }
    }

    /// <summary>What this method adds for one server must not reach the target of a redirect.</summary>
    private HttpRequestMessage CopyForSending(HttpRequestMessage request, Uri url)
    {
        // HTTP/2 forbids these headers (RFC 9113, section 8.2.2).
        var headers = request.Headers.NonValidated;
        var isHttp2Possible =
            OffersHttp2
            && url.Scheme == Uri.UriSchemeHttps
            && !headers.Contains("Upgrade")
            && !headers.Contains("Keep-Alive");
        var copy = new HttpRequestMessage(request.Method, url)
        {
            Content = request.Content,
            Version = isHttp2Possible ? HttpVersion.Version20 : request.Version,
            VersionPolicy = request.VersionPolicy,
        };
        foreach (var (name, values) in request.Headers.NonValidated)
        {
            copy.Headers.TryAddWithoutValidation(name, values);
        }

        // Some firewalls reject requests without this header.
        AddMissing(copy, "User-Agent", "praetor");
        if (url.UserInfo is { Length: > 0 } user)
        {
            var pair = user.Contains(':', StringComparison.Ordinal) ? user : $"{user}:";
            var bytes = HttpUtility.UrlDecodeToBytes(pair.Replace("+", "%2B", StringComparison.Ordinal));
            AddMissing(copy, "Authorization", $"Basic {Convert.ToBase64String(bytes)}");
        }

        if (url.Host == "[::]")
        {
            // Kestrel, which serves the agent's API, rejects the shortest spelling of this address.
            AddMissing(copy, "Host", url.Authority.Replace("::", "::0", StringComparison.Ordinal));
        }

        return copy;
    }

    private static void AddMissing(HttpRequestMessage request, string name, string value)
    {
        if (!request.Headers.NonValidated.Contains(name))
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }
    }
}
