using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Files;
using Praetor.Foundation.Text;
using Praetor.RestClient.Connecting;
using Praetor.Sockets;

namespace Praetor.RestClient.Requests;

/// <summary>Sends HTTP requests to one agent. Requests may run concurrently.</summary>
public sealed class ApiTransport : IDisposable
{
    private readonly ClientSettings _settings;
    private readonly AgentAddress _address;
    private readonly TokenSource _token;
    private readonly HttpClient _http;

    /// <param name="handler">Replaces the network in tests. Null uses the real network.</param>
    /// <exception cref="ApiException">The settings name an unknown scheme or an unusable file.</exception>
    public ApiTransport(ClientSettings settings, HttpMessageHandler? handler)
    {
        _settings = settings;
        // The order of these steps determines which error is reported first.
        _address = AgentAddress.Parse(settings.Address, settings.UseTls);
        _token = new TokenSource(() => ReadToken(settings), TimeProvider.System);
        var mayUseTls = _address.Scheme == "https" || settings.FollowsStandby;
        var tls = handler is null && mayUseTls ? TlsOptions.Load(settings.Tls) : TlsClient.Default;
        // There is no timeout, because blocking queries take minutes.
        _http = new HttpClient(handler ?? Network(tls)) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>The token of the requests, from the settings or their file; empty for none.</summary>
    public string Secret => _token.Current;

    /// <summary>The agent's host, with its port if the address has one; <c>localhost</c> for a Unix socket.</summary>
    public string Authority => _address.Authority;

    /// <summary>Whether requests use TLS.</summary>
    public bool UsesTls => _address.Scheme == "https";

    /// <summary>
    /// Receives each response, and null when no connection can be made. It is called from any thread.
    /// </summary>
    public Action<ApiResponse?>? Observer { get; set; }

    /// <summary>Sends a request and reads the whole response, whatever its status.</summary>
    /// <exception cref="ApiException">
    /// There is no response, or a redirect that <see cref="Redirects"/> rejects.
    /// </exception>
    public Task<ApiResponse> SendAsync(ApiRequest request, CancellationToken cancellationToken) =>
        SendAsync(request, null, cancellationToken);

    /// <summary>Sends a request, and can stream a response that is too large to buffer.</summary>
    /// <param name="request">The request.</param>
    /// <param name="destination">
    /// Receives the body if the status is 200, in which case the returned body is empty. Null disables streaming.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<ApiResponse> SendAsync(ApiRequest request, Stream? destination, CancellationToken cancellationToken) =>
        StreamAsync(
            request,
            destination is null ? null : content => content.CopyToAsync(destination, cancellationToken),
            cancellationToken
        );

    /// <summary>Sends a request. If the status is 200, the callback reads the body while it arrives.</summary>
    internal async Task<ApiResponse> StreamAsync(
        ApiRequest request,
        Func<HttpContent, Task>? read,
        CancellationToken cancellationToken
    )
    {
        request
            .WithAny("dc", _settings.Datacenter)
            .WithAny("ns", _settings.Namespace)
            .WithAny("partition", _settings.Partition);
        var token = request.Token ?? _token.Current;
        var response = await ExchangeAsync(request, token, read, cancellationToken);
        // A command such as `lock` can outlive its token. A denied request has changed nothing, so it can be repeated.
        if (
            response.Status == HttpStatusCode.Forbidden
            && _settings.TokenFile.Length > 0
            && request is { Token: null, BodyStream: null }
            && await _token.TryReplaceAsync(token, cancellationToken)
        )
        {
            response = await ExchangeAsync(request, _token.Current, read, cancellationToken);
        }

        Observer?.Invoke(response);
        return response;
    }

    private async Task<ApiResponse> ExchangeAsync(
        ApiRequest request,
        string token,
        Func<HttpContent, Task>? read,
        CancellationToken cancellationToken
    )
    {
        var url = $"{_address.Scheme}://{_address.Authority}{_address.PathPrefix}{request.Target()}";
        var completion = read is null
            ? HttpCompletionOption.ResponseContentRead
            : HttpCompletionOption.ResponseHeadersRead;
        try
        {
            for (var (uri, followed) = (ParseUri(url), 0); ; followed++)
            {
                using var message = Message(request, uri, token);
                using var response = await _http.SendAsync(message, completion, cancellationToken);
                if (Redirects.Next(request.Method, uri, response, followed, _settings.FollowsStandby) is not { } next)
                {
                    return await ReadResponseAsync(response, read, cancellationToken);
                }

                uri = next;
            }
        }
        catch (HttpRequestException failure)
        {
            if (failure.InnerException is DialException)
            {
                Observer?.Invoke(null);
            }

            var shown = $"{_address.Scheme}://{Authority.Split('@')[^1]}{_address.PathPrefix}{request.Target()}";
            throw new ApiException($"{Verb(request.Method)} \"{shown}\": {Words(failure)}", failure);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    // The path must be sent unchanged, because a key can contain any bytes, such as "a//b" or "a/../b".
    private static Uri ParseUri(string url) =>
        Uri.TryCreate(url, new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }, out var uri)
            ? uri
            : throw new ApiException($"parse \"{UrlSecrets.Remove(url)}\": invalid address");

    private async Task<ApiResponse> ReadResponseAsync(
        HttpResponseMessage response,
        Func<HttpContent, Task>? read,
        CancellationToken cancellationToken
    )
    {
        var isStreamed = read is not null && response.StatusCode == HttpStatusCode.OK;
        if (isStreamed)
        {
            await read!(response.Content); // Not null: checked above.
        }

        return new ApiResponse(
            response.StatusCode,
            FindHeader(response, "Index"),
            isStreamed ? [] : await response.Content.ReadAsByteArrayAsync(cancellationToken)
        )
        {
            IsFiltered = FindHeader(response, "Results-Filtered-By-ACLs") == "true",
            Warning = response.Headers.TryGetValues("X-Praetor-Warning", out var warnings) ? warnings.First() : null,
            GrpcPorts = response.Headers.TryGetValues("X-Praetor-Grpc-Ports", out var ports) ? ports.First() : null,
            DeniesByDefault = FindHeader(response, "Default-ACL-Policy") == "deny",
            LastContact = uint.TryParse(FindHeader(response, "LastContact"), CultureInfo.InvariantCulture, out var age)
                ? TimeSpan.FromMilliseconds(age)
                : TimeSpan.Zero,
        };
    }

    private string? FindHeader(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(_settings.HeaderPrefix + name, out var values) ? values.First() : null;

    private HttpRequestMessage Message(ApiRequest request, Uri uri, string token)
    {
        var message = new HttpRequestMessage(request.Method, uri);
        if (request.Body is { } body)
        {
            message.Content = new ByteArrayContent(body);
        }
        else if (request.BodyStream is { } stream)
        {
            message.Content = new StreamContent(stream);
        }

        if (uri.Scheme == "https" && _settings.Tls.ServerName.Length > 0)
        {
            // .NET verifies the certificate against the Host header, and ignores TargetHost.
            message.Headers.Host = FormatHost(_settings.Tls.ServerName);
        }

        if (token.Length > 0)
        {
            message.Headers.TryAddWithoutValidation(_settings.HeaderPrefix + "Token", token);
        }

        foreach (var (name, value) in _settings.Headers)
        {
            message.Headers.TryAddWithoutValidation(name, value);
        }

        if (_settings.Credentials is { } credentials)
        {
            var pair = Encoding.UTF8.GetBytes($"{credentials.User}:{credentials.Password}");
            message.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(pair));
        }

        return message;
    }

    private static string FormatHost(string serverName)
    {
        var isBareIPv6 = serverName[0] != '[' && Uri.CheckHostName(serverName) == UriHostNameType.IPv6;
        using var trial = new HttpRequestMessage();
        trial.Headers.TryAddWithoutValidation("Host", isBareIPv6 ? $"[{serverName}]" : serverName);
        return trial.Headers.Host
            ?? throw new ApiException($"The TLS server name \"{serverName}\" is not a host name or an IP address");
    }

    private OutgoingHttp Network(TlsClient tls)
    {
        // Go's redirects would send the token to any host, so this class follows its own. With HTTP/2, one dead
        // connection would stall all blocking queries and the renewal of a lock's session, including their retries.
        var handler = new OutgoingHttp(tls) { OffersHttp2 = false };
        handler.Transport.UseProxy = _address.SocketPath is null;
        handler.Transport.ConnectCallback = (connection, cancellationToken) =>
            _address.SocketPath is { } path
                ? ApiConnections.UnixAsync(path, cancellationToken)
                : ApiConnections.TcpAsync(connection.DnsEndPoint, _settings.Connections.KeepAlive, cancellationToken);
        handler.Transport.ConnectTimeout = _settings.Connections.OpenTimeout;
        handler.Transport.PooledConnectionIdleTimeout = _settings.Connections.IdleTimeout;
        handler.Transport.MaxConnectionsPerServer = _settings.Connections.CountMax;
        return handler;
    }

    /// <summary>
    /// An empty file is an error. Its requests would otherwise use another token, which may have more permissions, or
    /// would succeed with empty lists. A file is also empty while it is being rewritten.
    /// </summary>
    private static string ReadToken(ClientSettings settings)
    {
        if (settings.TokenFile.Length == 0)
        {
            return settings.Token;
        }

        try
        {
            return HostFile.ReadAllText(settings.TokenFile).Trim() is { Length: > 0 } token
                ? token
                : throw new ApiException(
                    $"Error loading token file {settings.TokenFile} : the file is empty. Write "
                        + "an ACL token to the file, "
                        + "or do not name a token file"
                );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(
                $"Error loading token file {settings.TokenFile} : {FileFailure.Opening(settings.TokenFile, failure)}",
                failure
            );
        }
    }

    private static string Verb(HttpMethod method) => method.Method[..1] + method.Method[1..].ToLowerInvariant();

    private static string Words(HttpRequestException failure) =>
        failure switch
        {
            { InnerException: DialException dial } => dial.Message,
            { InnerException: SocketException socket } => SocketErrors.Describe(socket),
            _ when TlsFailure.FindReason(failure) is { } tls => tls == TlsFailure.NotTls
                ? "http: server gave HTTP response to HTTPS client"
                : tls,
            { HttpRequestError: HttpRequestError.ResponseEnded } => "EOF",
            _ => failure.Message,
        };
}
