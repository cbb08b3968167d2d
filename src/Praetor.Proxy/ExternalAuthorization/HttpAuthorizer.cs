using Envoy.Type.Matcher.V3;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Upstreams;
using HeaderValue = Envoy.Config.Core.V3.HeaderValue;
using HttpService = Envoy.Extensions.Filters.Http.ExtAuthz.V3.HttpService;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// Sends the method, the path and selected headers of a request to an HTTP service. Status 200 allows the request, and
/// a status from 500 on is a failure. Any other response denies the request, and goes to the client.
/// </summary>
internal sealed class HttpAuthorizer : Authorizer
{
    private const string RemovalHeader = "x-envoy-auth-headers-to-remove";

    private readonly string _pathPrefix;
    private readonly string? _host;
    private readonly TextCondition _goesToService;
    private readonly TextCondition _setsRequestHeader;
    private readonly TextCondition _setsCanonicalHeader;
    private readonly TextCondition _appendsRequestHeader;
    private readonly TextCondition _goesToAllowedClient;
    private readonly TextCondition _goesToDeniedClient;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public HttpAuthorizer(HttpService settings, TableContext context)
        : base(
            settings.ServerUri?.Cluster ?? "",
            settings.ServerUri?.Timeout,
            [.. settings.AuthorizationRequest?.HeadersToAdd.Where(static it => !IsHost(it)) ?? []],
            context
        )
    {
        _pathPrefix = settings.PathPrefix;
        if (_pathPrefix is not ([] or ['/', ..]) || _pathPrefix.AsSpan().ContainsAnyExceptInRange('!', '~'))
        {
            throw new RejectedResourceException(
                "the PathPrefix of an authorization service must start with a slash, and must be percent-encoded"
            );
        }

        var response = settings.AuthorizationResponse ?? new();
        _host = settings.AuthorizationRequest?.HeadersToAdd.LastOrDefault(IsHost)?.Value;
        _goesToService = CreateCondition(settings.AuthorizationRequest?.AllowedHeaders, "authorization");
        _setsRequestHeader = CreateCondition(response.AllowedUpstreamHeaders);
        _setsCanonicalHeader = CreateCondition(Canonicalize(response.AllowedUpstreamHeaders));
        _appendsRequestHeader = CreateCondition(response.AllowedUpstreamHeadersToAppend);
        _goesToAllowedClient = CreateCondition(response.AllowedClientHeadersOnSuccess);
        _goesToDeniedClient = response.AllowedClientHeaders is null
            ? static (_, _) => true
            : CreateCondition(response.AllowedClientHeaders, "www-authenticate", "location");
    }

    protected override async Task<Verdict> CallAsync(
        Traffic traffic,
        BufferedBody? body,
        CancellationToken cancellationToken
    )
    {
        var call = (HttpCall)traffic;
        try
        {
            return await CallOnceAsync(call, body, cancellationToken);
        }
        catch (HttpRequestException closed) when (closed.InnerException is IOException and not DialException)
        {
            // The service may have closed an idle connection just as the check was sent. A check changes nothing.
            return await CallOnceAsync(call, body, cancellationToken);
        }
    }

    private async Task<Verdict> CallOnceAsync(HttpCall call, BufferedBody? body, CancellationToken cancellationToken)
    {
        using var request = BuildRequest(call, body);
        if (request.Headers.Host is null || (_pathPrefix.Length > 0 && CanLeavePrefix(call.Request.Path)))
        {
            return new Verdict.Denied(StatusCodes.Status400BadRequest);
        }

        using var response = await SendAsync(_pathPrefix + call.Request.Target, request, cancellationToken);
        var status = (int)response.StatusCode;
        if (status is < 200 or >= 500)
        {
            throw new AuthorizerException($"it responded with status {status}");
        }

        var headers = ReadHeaders(response);
        if (status == StatusCodes.Status200OK)
        {
            return new Verdict.Allowed
            {
                RequestHeaders = BuildRequestEdits(headers, call.Request),
                ResponseHeaders = BuildEdits(HeaderAction.Append, headers, _goesToAllowedClient, call.Request),
            };
        }

        await response.Content.LoadIntoBufferAsync(ResponseLengthMax, cancellationToken);
        return new Verdict.Denied(status, await response.Content.ReadAsByteArrayAsync(cancellationToken))
        {
            ResponseHeaders = BuildEdits(HeaderAction.Set, headers, _goesToDeniedClient, call.Request),
        };
    }

    private static bool IsHost(HeaderValue header) => header.Key.Equals("host", StringComparison.OrdinalIgnoreCase);

    /// <summary>Header names have no case, so a pattern such as <c>X-User</c> matches too.</summary>
    /// <param name="always">The names that match in any case.</param>
    private static TextCondition CreateCondition(ListStringMatcher? list, params string[] always)
    {
        TextCondition[] patterns =
        [
            .. list?.Patterns.Select(static it => CompiledMatchers.Compile(new StringMatcher(it) { IgnoreCase = true }))
                ?? [],
        ];
        return (name, request) => always.Contains(name) || patterns.Any(matches => matches(name, request));
    }

    /// <summary>The same patterns for canonical names. A regular expression stays as it is.</summary>
    private static ListStringMatcher Canonicalize(ListStringMatcher? list) =>
        new() { Patterns = { list?.Patterns.Select(Canonicalize) ?? [] } };

    private static StringMatcher Canonicalize(StringMatcher pattern) =>
        pattern switch
        {
            { HasExact: true } => new() { Exact = HeaderEdit.ToCanonicalName(pattern.Exact) },
            { HasPrefix: true } => new() { Prefix = HeaderEdit.ToCanonicalName(pattern.Prefix) },
            { HasSuffix: true } => new() { Suffix = HeaderEdit.ToCanonicalName(pattern.Suffix) },
            { HasContains: true } => new() { Contains = HeaderEdit.ToCanonicalName(pattern.Contains) },
            _ => pattern,
        };

    /// <summary>
    /// Without this check, <c>/check</c> and the client's <c>/../health</c> could reach an endpoint of the service that
    /// always responds with status 200. Servers differ in what they decode, so every spelling of the segment counts.
    /// </summary>
    private static bool CanLeavePrefix(string path) =>
        Uri.UnescapeDataString(path).Split('/', '\\').Any(static segment => segment.Split(';')[0] == "..");

    private HttpRequestMessage BuildRequest(HttpCall call, BufferedBody? body)
    {
        var headers = new HeaderDictionary();
        foreach (var (name, values) in call.Request.Headers)
        {
            // Without Connection, the header Upgrade only tells the service that the client asks for a WebSocket.
            var mayCopy = !HeaderEdit.IsProtected(name) || name.Equals("Upgrade", StringComparison.OrdinalIgnoreCase);
            if (mayCopy && _goesToService(name.ToLowerInvariant(), call.Request))
            {
                headers[name] = values;
            }
        }

        AddOwnHeaders(headers, call);
        headers["Host"] = _host ?? call.Request.Header(":authority");
        headers.Remove(BufferedBody.PartialHeader);
        if (body is not null)
        {
            headers[BufferedBody.PartialHeader] = body.IsPartial ? "true" : "false";
        }

        var request = new HttpRequestMessage(HttpMethod.Parse(call.Request.Method), (Uri?)null)
        {
            Content = new ReadOnlyMemoryContent(body?.Bytes ?? default),
        };
        if (body is not null && !OutgoingRequest.ExpectsBody(call.Request.Method))
        {
            request.Headers.ConnectionClose = true;
        }

        foreach (var (name, values) in headers)
        {
            // .NET keeps headers such as Content-Type with the content.
            _ =
                request.Headers.TryAddWithoutValidation(name, values.ToString())
                || request.Content.Headers.TryAddWithoutValidation(name, values.ToString());
        }

        return request;
    }

    /// <summary>Returns all headers of a response, with their names in lower case.</summary>
    private static HeaderDictionary ReadHeaders(HttpResponseMessage response)
    {
        var headers = new HeaderDictionary();
        foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
        {
            headers[name.ToLowerInvariant()] = new StringValues([.. values]);
        }

        return headers;
    }

    /// <summary>
    /// The application trusts the headers that the service may set. Envoy forwards the client's value if the service
    /// omits such a header, which lets a client forge it. This proxy removes the client's value.
    /// </summary>
    private List<HeaderEdit> BuildRequestEdits(HeaderDictionary response, RequestAttributes request)
    {
        var forged = request.Headers.Keys.Where(name =>
            name.ToLowerInvariant() is not ("x-forwarded-client-cert" or "x-forwarded-proto" or "x-request-id")
            && (
                _setsRequestHeader(name.ToLowerInvariant(), request)
                || _setsCanonicalHeader(HeaderEdit.ToCanonicalName(name), request)
            )
        );
        var unwanted = response[RemovalHeader]
            .ToString()
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        response.Remove(RemovalHeader);
        var canonical = unwanted.Select(HeaderEdit.ToCanonicalName).ToHashSet();
        var spellings = request.Headers.Keys.Where(name => canonical.Contains(HeaderEdit.ToCanonicalName(name)));
        return
        [
            .. forged.Select(static name => new HeaderEdit(HeaderAction.Remove, name)),
            .. BuildEdits(HeaderAction.Set, response, _setsRequestHeader, request),
            .. BuildEdits(HeaderAction.Append, response, _appendsRequestHeader, request),
            .. unwanted.Concat(spellings).Select(static name => new HeaderEdit(HeaderAction.Remove, name)),
        ];
    }

    private static List<HeaderEdit> BuildEdits(
        HeaderAction action,
        HeaderDictionary response,
        TextCondition selects,
        RequestAttributes request
    ) =>
        [
            .. from header in response
            where !HeaderEdit.IsProtected(header.Key) && selects(header.Key, request)
            select new HeaderEdit(action, header.Key, header.Value),
        ];
}
