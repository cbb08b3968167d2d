using System.Collections.Concurrent;
using System.Diagnostics;
using Praetor.Proxy.Tests.ExternalAuthorization;
using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Tracing;

/// <summary>A running proxy creates the spans of a request, and passes the trace context on.</summary>
public sealed class RequestTraceTests : IDisposable
{
    private const string TraceId = "4bf92f3577b34da6a3ce929d0e0e4736";
    private const string ParentId = "00f067aa0ba902b7";
    private const string Sampled = $"traceparent: 00-{TraceId}-{ParentId}-01";

    private readonly ActivitySource _source = new("test");
    private readonly ConcurrentQueue<Activity> _spans = [];
    private readonly ActivityListener _listener;
    private ActivitySamplingResult _sampling = ActivitySamplingResult.AllDataAndRecorded;

    public RequestTraceTests()
    {
        _listener = new ActivityListener
        {
            ShouldListenTo = source => source == _source,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => _sampling,
            ActivityStopped = _spans.Enqueue,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    private Activity Server => _spans.Single(static it => it.Kind == ActivityKind.Server);

    private Activity Client => _spans.Single(static it => it.Kind == ActivityKind.Client);

    public void Dispose()
    {
        _listener.Dispose();
        _source.Dispose();
    }

    [Fact]
    public async Task Spans_link_the_client_to_the_application()
    {
        var request = await ForwardAsync("/a?token=secret", Sampled, "tracestate: a=1");

        Assert.Equal((TraceId, ParentId), ($"{Server.TraceId}", $"{Server.ParentSpanId}"));
        Assert.Equal((Server.TraceId, Server.SpanId), (Client.TraceId, Client.ParentSpanId));
        Assert.Contains($"traceparent: 00-{TraceId}-{Client.SpanId}-01\r\n", request, StringComparison.Ordinal);
        Assert.Contains("tracestate: a=1\r\n", request, StringComparison.Ordinal);
        Assert.Equal(("GET", ActivityStatusCode.Unset), (Server.DisplayName, Server.Status));
        Assert.Equal("/a", Server.GetTagItem("url.path"));
        Assert.Equal("api", Server.GetTagItem("praetor.source"));
        Assert.Equal(200, Client.GetTagItem("http.response.status_code"));
        Assert.DoesNotContain(
            "secret",
            string.Concat(_spans.SelectMany(static it => it.TagObjects)),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("traceparent: nonsense")]
    [InlineData($"{Sampled}\r\n{Sampled}")]
    public async Task Request_without_a_valid_parent_starts_a_trace(string header)
    {
        var request = await ForwardAsync("/", header, "tracestate: a=1");

        Assert.Equal(default, Server.ParentSpanId);
        Assert.Contains($"traceparent: {Client.Id}\r\n", request, StringComparison.Ordinal);
        Assert.DoesNotContain("tracestate", request, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Sampled, Sampled)]
    [InlineData("", "traceparent: 00-[0-9a-f]{32}-[0-9a-f]{16}-00")]
    public async Task Unsampled_request_propagates_a_traceparent_but_records_no_span(string sent, string expected)
    {
        _sampling = ActivitySamplingResult.PropagationData;

        Assert.Matches(expected, await ForwardAsync("/", sent));
        Assert.DoesNotContain(_spans, static it => it.Recorded);
    }

    [Fact]
    public async Task Requests_on_one_connection_start_separate_traces()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar(), spans: _source);
        var client = await proxy.ConnectAsAsync("api");

        await client.GetAsync();
        await client.GetAsync();

        await proxy.StopAsync();
        Assert.Equal([2, 2], _spans.CountBy(static it => it.TraceId).Select(static it => it.Value));
    }

    [Fact]
    public async Task Client_cannot_make_a_span_large()
    {
        var text = new string('a', 5000);

        await ForwardAsync(
            $"/{text}",
            Sampled,
            $"tracestate: a={text}",
            $"User-Agent: {text}",
            $"x-request-id: {text}"
        );

        Assert.All(_spans.SelectMany(static it => it.Tags), static it => Assert.InRange(it.Value?.Length ?? 0, 1, 256));
        Assert.Null(Server.TraceStateString);
    }

    [Theory]
    [InlineData("RBAC", "'rules':{}", ActivityStatusCode.Unset, 1)]
    [InlineData("route", "'cluster':'missing'", ActivityStatusCode.Error, 2)]
    public async Task Span_of_a_failed_request_records_the_cause(
        string message,
        string fields,
        ActivityStatusCode status,
        int count
    )
    {
        var config = ProxyConfig.HttpSidecar().With(message, fields);
        await using var proxy = await TestProxy.StartAsync(config, spans: _source);

        await (await proxy.ConnectAsAsync("api")).GetAsync();

        await proxy.StopAsync();
        Assert.Equal((status, count), (Server.Status, _spans.Count));
        proxy.AssertLogged(Assert.IsType<string>(Server.GetTagItem("praetor.failure")));
    }

    [Fact]
    public async Task Call_to_the_authorization_service_is_a_child_of_the_server_span()
    {
        await using var service = await TestAuthorizer.GrpcAsync("{'status':{}}");
        var config = new ProxyConfig("extension-ext-authz-grpc") { Authorizer = service.Address };
        await using var proxy = await TestProxy.StartAsync(config, spans: _source);

        await (await proxy.ConnectAsAsync("api")).GetAsync("/", Sampled);

        await proxy.StopAsync();
        Assert.Equal(Server.Id, Assert.Single(service.Calls).Headers["traceparent"]);
    }

    [Fact]
    public async Task Without_tracing_the_trace_headers_pass_unchanged_and_Envoy_tracer_settings_are_logged()
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig("escape-hatch-tracing"));

        await (await proxy.ConnectAsAsync("api")).GetAsync("/", Sampled);

        Assert.Contains(Sampled, Assert.Single((await proxy.StopAsync()).Requests), StringComparison.Ordinal);
        proxy.AssertLogged("Tracing.random_sampling of envoy_listener_tracing_json");
        proxy.AssertLogged("Tracing.provider of envoy_listener_tracing_json. The proxy exports spans if");
    }

    /// <summary>Returns the request as the application has received it.</summary>
    private async Task<string> ForwardAsync(string path, params string[] headers)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar(), spans: _source);
        Assert.Equal(200, await (await proxy.ConnectAsAsync("api")).GetAsync(path, headers));
        return Assert.Single((await proxy.StopAsync()).Requests);
    }
}
