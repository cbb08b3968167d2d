using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Praetor.Client;

/// <summary>
/// A call that can be sent to any agent. Its route is below <c>/v1/</c> and has no value of the user, so it may be
/// logged.
/// </summary>
internal sealed record ApiRequest(HttpMethod Method, string Route, RequestOptions? Options)
{
    public ReadOnlyMemory<byte>? Body { get; init; }

    public bool MayBeAbsent { get; private init; }

    public bool IsLocal => Route.StartsWith("agent/", StringComparison.Ordinal);

    /// <summary>Whether an agent answers an unknown name with a 404 that nothing tells apart from a proxy's.</summary>
    public bool HasPlainNotFound => Route.Split('/')[0] is "agent" or "config" or "connect" or "query";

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

    public ApiRequest WithJson<T>(T body, JsonTypeInfo<T> type) =>
        this with
        {
            Body = JsonSerializer.SerializeToUtf8Bytes(body, type),
        };

    public ApiRequest OrAbsent() => this with { MayBeAbsent = true };

    /// <summary>The agent adds up to a sixteenth to a wait. More than a timer can count means no limit.</summary>
    public TimeSpan TimeoutWith(TimeSpan fallback)
    {
        var timeout = Options?.Timeout ?? fallback;
        return timeout == Timeout.InfiniteTimeSpan || timeout.TotalMilliseconds > int.MaxValue
            ? Timeout.InfiniteTimeSpan
            : timeout + Wait * 17 / 16;
    }

    public HttpRequestMessage ToMessage(Uri agent, string? datacenter, string? token)
    {
        var query = Options as QueryOptions;
        var all = With("dc", IsLocal ? null : Options?.Datacenter ?? datacenter)
            .With("filter", query?.Filter)
            .With("stale", query?.Consistency == Consistency.Stale ? "" : null)
            .With("consistent", query?.Consistency == Consistency.Consistent ? "" : null);
        if (query is { WaitIndex: > 0 })
        {
            all = all.With("index", $"{query.WaitIndex}").With("wait", DurationConverter.Format(query.WaitTime));
        }

        return new(Method, $"{agent.AbsoluteUri.TrimEnd('/')}/v1/{Route}{Name}{all.Query}")
        {
            Content = Body is { } body ? new ReadOnlyMemoryContent(body) : null,
            // Unlike X-Consul-Token, this header is dropped by a handler that follows a redirect.
            Headers = { Authorization = string.IsNullOrEmpty(token) ? null : new("Bearer", token) },
        };
    }
}
