using System.Globalization;
using System.Net.Http.Headers;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace Praetor.Client;

/// <summary>
/// A call that can be sent to any agent. Its route is below <c>/v1/</c> and has no value of the user, so it may be
/// logged.
/// </summary>
internal sealed record ApiRequest(HttpMethod Method, string Route, RequestOptions? Options)
{
    public ReadOnlyMemory<byte>? Body { get; init; }

    public bool MayBeAbsent { get; private init; }

    /// <summary>Like <see cref="MayBeAbsent"/>, for the endpoints whose 404 has no index.</summary>
    public bool MayBeNotFound { get; private init; }

    /// <summary>Whether 429 and 503 with a JSON body are results that report bad health.</summary>
    public bool HasHealthAsStatus { get; private init; }

    /// <summary>Whether a blocking query waits for a change of a content hash, which takes the index's place.</summary>
    public bool IndexIsHash { get; init; }

    public bool IsRaw { get; init; }

    /// <summary>Replaces the client's timeout, but not that of the options.</summary>
    public TimeSpan? DefaultTimeout { get; init; }

    /// <summary>A request body that is not buffered.</summary>
    public Func<HttpContent>? Upload { get; init; }

    /// <summary>Takes over the body of a successful response, which is then not buffered.</summary>
    public Action<HttpContent>? Download { get; init; }

    public bool IsLocal =>
        Route.StartsWith("agent/", StringComparison.Ordinal)
        || Route + Name is "praetor/gossip" or "praetor/load/agent" or "praetor/proxies";

    /// <summary>
    /// Whether an agent responds to an unknown name with a 404 that nothing tells apart from a proxy's.
    /// </summary>
    public bool HasPlainNotFound =>
        Route.Split('/')[0]
            is "acl"
                or "agent"
                or "config"
                or "connect"
                or "coordinate"
                or "peering"
                or "praetor"
                or "query"
        || IsRaw;

    /// <summary>Whether every version of Consul has the endpoint, so that a bare 404 must come from a proxy.</summary>
    public bool IsInEveryVersion => Route.Split('/')[0] is "kv" or "session" or "txn" || Route is "health/service/";

    /// <summary>Whether the request is for one agent, and must not fail over.</summary>
    public bool IsPinned => IsLocal || Options?.AgentAddress is not null;

    public bool IsChangeStream => Route is "praetor/watch";

    /// <summary>Whether <see cref="LoginToken"/> sends the request. Repeating it only leaves an unused token.</summary>
    public bool IsOwnLogin => Route is "acl/login" && Options is { IsRenewal: true };

    private TimeSpan Wait => Options is QueryOptions { WaitIndex: > 0 } query ? query.WaitTime : TimeSpan.Zero;

    private string? Name { get; init; }

    private string Query { get; init; } = "";

    /// <summary>
    /// Appends a name to the path. <c>Uri</c> resolves dot segments, with which a key could reach any other endpoint.
    /// </summary>
    public ApiRequest For(string name, [CallerArgumentExpression(nameof(name))] string? parameter = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(name, parameter);
        var segments = name.Split('/');
        if (segments.Any(it => it is "." or "..") || segments.SkipLast(1).Contains(""))
        {
            throw new ArgumentException(
                "A name cannot begin with '/', contain '//', or have a part '.' or '..'.",
                parameter
            );
        }

        var escaped = string.Join('/', segments.Select(Uri.EscapeDataString));
        return this with { Name = Name is null ? escaped : $"{Name}/{escaped}" };
    }

    public ApiRequest With(string parameter, string? value) =>
        value is null
            ? this
            : this with
            {
                Query = $"{Query}{(Query is "" ? '?' : '&')}{parameter}={Uri.EscapeDataString(value)}",
            };

    public ApiRequest WithFlag(string parameter, bool isSet) => With(parameter, isSet ? "true" : null);

    public ApiRequest WithNumber(string parameter, IFormattable? value) =>
        With(parameter, value?.ToString(null, CultureInfo.InvariantCulture));

    public ApiRequest WithDuration(string parameter, TimeSpan? value) =>
        With(parameter, value is { } time ? DurationConverter.Format(time) : null);

    public ApiRequest WithTime(string parameter, DateTimeOffset? value) =>
        With(parameter, value?.UtcDateTime.ToString("O", CultureInfo.InvariantCulture));

    public ApiRequest WithEach(string parameter, IEnumerable<string>? values) =>
        (values ?? []).Aggregate(this, (request, value) => request.With(parameter, value));

    public ApiRequest WithPairs(string parameter, IReadOnlyDictionary<string, string>? pairs) =>
        WithEach(parameter, pairs?.Select(it => $"{it.Key}:{it.Value}"));

    public ApiRequest WithBytes(ReadOnlyMemory<byte> body) => this with { Body = body };

    public ApiRequest WithField(string name, string? value) =>
        WithJson<JsonObject>(value is null ? [] : new() { [name] = value });

    public ApiRequest WithJson<T>(T body, [CallerArgumentExpression(nameof(body))] string? parameter = null)
        where T : class => WithBytes(ApiJson.Encode(Require(body, parameter)));

    /// <summary>Names the datacenter in the JSON body, for an endpoint that ignores the parameter <c>dc</c>.</summary>
    public ApiRequest WithDatacenterField(string? clientDatacenter)
    {
        var body = ApiJson.Decode<JsonObject>(Body.GetValueOrDefault().Span);
        if ((string?)body["Datacenter"] is [_, ..] named)
        {
            return (Options?.Datacenter ?? named) == named
                ? this
                : throw new ArgumentException(
                    $"The request is for the datacenter {named}, but its options name another."
                );
        }

        body["Datacenter"] = Options?.Datacenter ?? clientDatacenter ?? "";
        return WithJson(body);
    }

    public static T Require<T>(T value, [CallerArgumentExpression(nameof(value))] string? parameter = null)
        where T : class => value ?? throw new ArgumentNullException(parameter);

    public ApiRequest OrAbsent() => this with { MayBeAbsent = true };

    public ApiRequest OrNotFound() => this with { MayBeNotFound = true };

    public ApiRequest WithHealthAsStatus() => this with { HasHealthAsStatus = true };

    /// <summary>The agent adds up to a sixteenth to a wait. More than a timer can count means no limit.</summary>
    public TimeSpan TimeoutWith(TimeSpan fallback)
    {
        var timeout = Options?.Timeout ?? DefaultTimeout ?? fallback;
        return timeout == Timeout.InfiniteTimeSpan || timeout.TotalMilliseconds > int.MaxValue
            ? Timeout.InfiniteTimeSpan
            : timeout + Wait * 17 / 16;
    }

    public HttpRequestMessage ToMessage(Uri agent, string? datacenter, string? token)
    {
        var query = Options as QueryOptions;
        var all = (Options?.AddTo(this) ?? this)
            .With("dc", Options?.Datacenter ?? (IsLocal ? null : datacenter))
            .With("stale", query?.Consistency == Consistency.Stale ? "" : null)
            .With("consistent", query?.Consistency == Consistency.Consistent ? "" : null)
            .WithFlag("leader", query?.Consistency == Consistency.Leader)
            .WithDuration("max_stale", query?.MaxStale)
            .WithFlag("cached", query?.UseCache == true);
        if (query is { WaitIndex: > 0 })
        {
            all = IndexIsHash ? all.With("hash", $"{query.WaitIndex:x}") : all.With("index", $"{query.WaitIndex}");
            all = all.WithDuration("wait", query.WaitTime);
        }

        return new(Method, $"{agent.AbsoluteUri.TrimEnd('/')}/v1/{Route}{Name}{all.Query}")
        {
            Content = all.CreateContent(),
            Headers =
            {
                // Unlike X-Consul-Token, this header is dropped by a handler that follows a redirect.
                Authorization = string.IsNullOrEmpty(token) ? null : new("Bearer", token),
                CacheControl = BuildCacheControl(query),
                // A rejection then arrives as a response, and not as a broken connection during the upload.
                ExpectContinue = Upload is null ? null : true,
            },
        };
    }

    // If the connection closes, .NET silently repeats a request that has no content. So a write always has content.
    private HttpContent? CreateContent() =>
        Upload?.Invoke()
        ?? (Method == HttpMethod.Get && Body is null ? null : new ReadOnlyMemoryContent(Body.GetValueOrDefault()));

    private static CacheControlHeaderValue? BuildCacheControl(QueryOptions? query)
    {
        if (query is null or { CacheMaxAge: null, CacheStaleIfError: null })
        {
            return null;
        }

        var header = new CacheControlHeaderValue { MaxAge = query.CacheMaxAge };
        if (query.CacheStaleIfError is { } age)
        {
            header.Extensions.Add(new("stale-if-error", $"{(long)age.TotalSeconds}"));
        }

        return header;
    }
}
