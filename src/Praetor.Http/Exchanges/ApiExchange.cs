using System.IO.Pipelines;
using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Acl.Tokens;
using Praetor.Agent.Audit;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Http.Routing;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

/// <summary>
/// One HTTP request and its response, on top of Kestrel's features. A connection reuses one exchange for its successive
/// requests. ApiExchange.Sending.cs sends the response's bytes.
/// </summary>
internal sealed partial class ApiExchange : IDisposable
{
    /// <summary>The content type of texts.</summary>
    public const string PlainText = "text/plain; charset=utf-8";
    private const string Json = "application/json";

    // Only an indented response includes the line feed.
    private static readonly ReadOnlyMemory<byte> True = "true\n"u8.ToArray();
    private static readonly ReadOnlyMemory<byte> False = "false\n"u8.ToArray();

    private readonly Utf8JsonWriter _compact;
    private Utf8JsonWriter? _pretty;
    private IHttpRequestFeature _request = null!; // Set by Begin, before anything else is called.
    private IHttpResponseFeature _response = null!; // Set by Begin too.
    private IFeatureCollection _features = null!; // Set by Begin too.
    private IHttpResponseBodyFeature _body = null!; // Set by Begin too.
    private IHttpRequestLifetimeFeature _lifetime = null!; // Set by Begin too.
    private IRequestBodyPipeFeature? _requestBody;
    private CancellationToken? _aborted;

    public ApiExchange()
    {
        _buffer = new ResponseBuffer(HoldResponse);
        _compact = new Utf8JsonWriter(_buffer, GoJson.Compact);
    }

    public string Method => _request.Method;

    /// <summary>The request line's target, as sent.</summary>
    public string RawTarget => _request.RawTarget;

    /// <summary>The request's path and query, decoded.</summary>
    public RequestTarget Target { get; set; }

    public QueryParameters Query { get; } = new();

    /// <summary>The matched route. Null before routing, and for paths outside the API.</summary>
    public Route? Route { get; set; }

    /// <summary>The part of the path behind its route's pattern.</summary>
    public ByteString PathRest { get; set; }

    /// <summary>The ACL denial for the denial log, or null if the request was not denied.</summary>
    public RpcError? Denial { get; set; }

    /// <summary>Whether a denial is part of normal operation, so that only the audit log records it.</summary>
    public bool IsDenialExpected { get; set; }

    /// <summary>The body of a text response, such as an error. Null for other responses.</summary>
    public string? ResponseText { get; private set; }

    /// <summary>Why the response was aborted after its status was sent, for the log. Otherwise null.</summary>
    public string? AbortReason { get; set; }

    /// <summary>The request's first event in the audit log; null if there is none.</summary>
    public AuditEvent? Audited { get; set; }

    public IHeaderDictionary RequestHeaders => _request.Headers;

    public IHeaderDictionary Headers => _response.Headers;

    /// <summary>Cancelled when the client disconnects.</summary>
    public CancellationToken Aborted => _aborted ??= _lifetime.RequestAborted;

    /// <summary>Whether JSON is indented although the request doesn't ask for it: in -dev mode.</summary>
    public bool IndentAlways { get; set; }

    /// <summary>Whether JSON is indented.</summary>
    public bool IsIndented => IndentAlways || Query.Has("pretty");

    public int Status => _response.StatusCode;

    /// <summary>Whether the response has started, so that its status can no longer change.</summary>
    public bool HasStarted => _response.HasStarted;

    /// <summary>The token that the client presents; empty when it presents none.</summary>
    public string PresentedToken =>
        Route is { IgnoresTokenParameter: true }
            ? RequestToken.InHeaders(RequestHeaders)
            : RequestToken.Find(Query, RequestHeaders);

    /// <summary>The request's effective ACL token: the client's, or else the agent's default token.</summary>
    public string Token => TokenOr("");

    /// <summary>Has the agent's default token.</summary>
    public AgentTokens? AgentTokens { get; init; }

    /// <summary><see cref="Abort"/> as a delegate that all requests of the connection share.</summary>
    public Action Close => field ??= Abort;

    /// <summary>The declared length of the body in bytes, or null if the length is unknown.</summary>
    public long? BodyLength =>
        _features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false } ? 0 : RequestHeaders.ContentLength;

    /// <summary>The client's address, or null for a Unix socket. An IPv4-mapped address is converted to IPv4.</summary>
    public IPAddress? ClientAddress { get; private set; }

    /// <summary>The address to which the client has connected, or null for a Unix socket.</summary>
    public IPAddress? LocalAddress => _features.Get<IHttpConnectionFeature>()?.LocalIpAddress?.Unmap();

    /// <summary>
    /// Whether the connection uses TLS. The request's scheme does not say so, because a client chooses it.
    /// </summary>
    public bool UsesTls => _features.Get<ITlsConnectionFeature>() is not null;

    /// <summary>
    /// Whether the connection comes from a Unix socket, from a loopback address, or from the address that it has
    /// connected to. HTTP headers never count, because the client chooses them.
    /// </summary>
    public bool IsFromLocalHost =>
        ClientAddress is not { } client || client.IsLoopback() || client.Equals(LocalAddress);

    /// <summary>Begins the next request of the connection.</summary>
    public void Begin(IFeatureCollection features)
    {
        // All requests of a connection have the same features, and each look-up is a generic virtual call.
        if (features != _features)
        {
            _features = features;
            _request = features.GetRequiredFeature<IHttpRequestFeature>();
            _response = features.GetRequiredFeature<IHttpResponseFeature>();
            _body = features.GetRequiredFeature<IHttpResponseBodyFeature>();
            _lifetime = features.GetRequiredFeature<IHttpRequestLifetimeFeature>();
            _requestBody = features.Get<IRequestBodyPipeFeature>();
            ClientAddress = features.Get<IHttpConnectionFeature>()?.RemoteIpAddress?.Unmap();
            _http1Meter = features.Get<Http1Meter>();
            _http2Meter = features.Get<Http2Meter>();
        }

        _http1Meter?.BeginRequest(
            _request.Headers.TransferEncoding.Count > 0,
            _hasEnded ??= () => _request.RawTarget is null
        );
        _aborted = null;
        PathRest = default;
        Route = null;
        Client = null;
        Kind = RequestKind.Brief;
        Denial = null;
        IsDenialExpected = false;
        Audited = null;
    }

    /// <summary>Ends the request and frees its memory, even if no response was sent.</summary>
    public void End()
    {
        ResponseText = null;
        AbortReason = null;
        ReleaseResponse();
    }

    /// <summary>
    /// Returns the presented token, or else the token from the body, or else the agent's default token.
    /// </summary>
    public string TokenOr(string inBody) =>
        PresentedToken is { Length: > 0 } presented ? presented
        : inBody.Length > 0 ? inBody
        : AgentTokens?[AgentTokenKind.Default] ?? "";

    /// <summary>The path behind the route, as text.</summary>
    public string PathRestText() => PathRest.ToString();

    /// <summary>Reads a body of JSON whole, up to a limit. Waits for the memory that decoding it will take.</summary>
    /// <exception cref="BadHttpRequestException">The budget has no room; status 429.</exception>
    public async ValueTask<RequestBody> ReadBodyAsync(long lengthMax)
    {
        var body = await ReadBodyAsync(lengthMax, CopiesOfJson);
        if (body.Bytes is { } json)
        {
            await HoldBodyAsync(json.Length, DecodedSize.FromJson(json));
        }

        return body;
    }

    /// <summary>Reads a body that is not decoded, such as the value of a key, whole and up to a limit.</summary>
    public ValueTask<RequestBody> ReadOpaqueBodyAsync(long lengthMax) => ReadBodyAsync(lengthMax, CopiesOfBody);

    private ValueTask<RequestBody> ReadBodyAsync(long lengthMax, int copiesExpected)
    {
        var length = _request.Headers.ContentLength;
        _bodyBytesExpected = copiesExpected * Math.Min(lengthMax, length ?? ChunkedLengthExpected);
        return RequestBody.ReadAsync(this, BodyReader(), length, lengthMax, Aborted);
    }

    /// <summary>Waits until the body has ended or is longer than this, and leaves it unread.</summary>
    public async ValueTask<bool> BodyEndsWithinAsync(int lengthMax)
    {
        var reader = _features.GetRequiredFeature<IRequestBodyPipeFeature>().Reader;
        var buffered = (await reader.ReadAtLeastAsync(lengthMax + 1, Aborted)).Buffer;
        var hasEnded = buffered.Length <= lengthMax;
        reader.AdvanceTo(buffered.Start, buffered.End);
        return hasEnded;
    }

    /// <summary>
    /// The body as a stream, for what is too large to be held, such as a snapshot. The caller limits how much it reads.
    /// </summary>
    public Stream OpenBody() => _request.Body;

    /// <summary>Aborts the request unless its whole body has been read. Any thread may call this method.</summary>
    public void AbortIfBodyIsIncomplete()
    {
        // Kestrel marks the trailers as available at the end of every body, even if there are none.
        if (_features.Get<IHttpRequestTrailersFeature>() is { Available: false })
        {
            Abort();
        }
    }

    /// <summary>Responds with a status and an empty body.</summary>
    public ValueTask RespondAsync(int status)
    {
        _response.StatusCode = status;
        _response.Headers.ContentLength = 0;
        return ValueTask.CompletedTask;
    }

    /// <summary>Redirects to another path and keeps the query, as Go's ServeMux does.</summary>
    public ValueTask RedirectAsync(string escapedPath)
    {
        var location = Target.Query.Length > 0 ? $"{escapedPath}?{Target.Query}" : escapedPath;
        Headers.Location = location;
        return HttpMethods.IsGet(Method) || HttpMethods.IsHead(Method)
            ? RespondWithTextAsync(
                StatusCodes.Status301MovedPermanently,
                $"<a href=\"{WebUtility.HtmlEncode(location)}\">Moved Permanently</a>.\n\n",
                "text/html; charset=utf-8"
            )
            : RespondAsync(StatusCodes.Status301MovedPermanently);
    }

    public ValueTask RespondWithTextAsync(int status, string text, string contentType = PlainText)
    {
        if (ErrorResponses.FindDefaultCode(status) is { } code)
        {
            Headers.TryAdd(ErrorCodes.Header, code.Name);
        }

        ResponseText = text;
        _buffer.Advance(Encoding.UTF8.GetBytes(text, _buffer.GetSpan(Encoding.UTF8.GetMaxByteCount(text.Length))));
        return SendBufferAsync(status, contentType);
    }

    /// <summary>Responds with bytes, which must not change until they are sent.</summary>
    public ValueTask RespondWithBytesAsync(int status, ReadOnlyMemory<byte> bytes, string contentType) =>
        SendAsync(status, contentType, bytes);

    /// <summary>Responds with one JSON value.</summary>
    public ValueTask RespondWithJsonAsync<T>(
        T value,
        Action<Utf8JsonWriter, T> write,
        int status = 200,
        string contentType = Json
    )
    {
        var json = BeginJson();
        write(json, value);
        return EndJsonAsync(json, status, contentType);
    }

    public ValueTask RespondWithJsonAsync<T>(T record, int status = 200)
        where T : IJsonRecord<T> => RespondWithJsonAsync(record, static (json, it) => it.WriteJson(json), status);

    /// <summary>Responds with <c>true</c> or <c>false</c>.</summary>
    public ValueTask RespondWithJsonAsync(bool value) =>
        SendAsync(StatusCodes.Status200OK, Json, (value ? True : False)[..^(IsIndented ? 0 : 1)]);

    /// <summary>Responds with a JSON array. A large array is sent in parts.</summary>
    /// <param name="items">The items; null is written as an empty array, since clients of Consul see one.</param>
    /// <param name="write">Writes one item.</param>
    public async ValueTask RespondWithJsonListAsync<T>(IReadOnlyList<T>? items, Action<Utf8JsonWriter, T> write)
    {
        var json = BeginJson();
        json.WriteStartArray();
        for (var i = 0; i < (items?.Count ?? 0); i++)
        {
            write(json, items![i]); // There is an item, so there are items.
            if (IsFull(json))
            {
                await SendPartAsync(json);
            }
        }

        json.WriteEndArray();
        await EndJsonAsync(json);
    }

    /// <summary>Responds with a JSON array of records.</summary>
    public ValueTask RespondWithJsonListAsync<T>(IReadOnlyList<T>? records)
        where T : IJsonRecord<T> => RespondWithJsonListAsync(records, static (json, it) => it.WriteJson(json));

    /// <summary>Aborts the request before or during its response.</summary>
    public void Abort() => _lifetime.Abort();

    /// <summary>Closes an HTTP/1 connection after the response. An HTTP/2 connection carries other requests.</summary>
    public void CloseAfterResponse()
    {
        if (!HttpProtocol.IsHttp2(_request.Protocol))
        {
            Headers.Connection = "close";
        }
    }

    public void Dispose()
    {
        _compact.Dispose();
        _pretty?.Dispose();
        ReleaseResponse();
    }

    private PipeReader BodyReader() => _requestBody?.Reader ?? PipeReader.Create(_request.Body);
}
