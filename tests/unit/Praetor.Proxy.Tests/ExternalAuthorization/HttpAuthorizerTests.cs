using System.Text;
using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.ExternalAuthorization;

/// <summary>A running proxy asks an HTTP authorization service about each request.</summary>
public sealed class HttpAuthorizerTests
{
    private const string SetsUser =
        "'authorizationResponse':{'allowedUpstreamHeaders':{'patterns':[{'exact':'X-User'},{'prefix':'x_real_'}]}}";

    /// <summary>The recording sets <c>failure_mode_allow</c>, which must not let a request pass.</summary>
    [Theory]
    [InlineData(200, 200, "")]
    [InlineData(202, 202, "denied with status 202")]
    [InlineData(302, 302, "denied with status 302")]
    [InlineData(401, 401, "denied with status 401")]
    [InlineData(500, 403, "failed: it responded with status 500")]
    [InlineData(0, 403, "(local_ext_authz) failed")]
    public async Task Only_status_200_allows_a_request(int verdict, int expected, string cause)
    {
        await using var service = await TestAuthorizer.HttpAsync(verdict);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
        proxy.AssertLogged(cause);
        proxy.AssertLogged("denies traffic while the authorization service fails");
    }

    [Fact]
    public async Task Service_without_an_instance_denies_with_the_configured_status()
    {
        await using var service = await TestAuthorizer.HttpAsync(200);
        var config = Sidecar(service).With("serverUri", "'cluster':'missing'");
        await using var proxy = await TestProxy.StartAsync(config.With("ExtAuthz", "'statusOnError':{'code':503}"));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(503, await client.GetAsync());
        proxy.AssertLogged("no healthy instance");
    }

    [Fact]
    public async Task Service_is_not_asked_about_a_request_that_the_intentions_deny()
    {
        await using var service = await TestAuthorizer.HttpAsync(200);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service).With("RBAC", "'rules':{}"));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(403, await client.GetAsync());
        Assert.Empty(service.Calls);
    }

    [Fact]
    public async Task Service_gets_the_target_and_only_the_selected_headers()
    {
        await using var service = await TestAuthorizer.HttpAsync(200);
        const string Settings =
            "'pathPrefix':'/check','authorizationRequest':{'allowedHeaders':{'patterns':[{'prefix':'x-a'},"
            + "{'contains':'envoy'}]},'headersToAdd':[{'key':'x-added','value':'%REQ(:METHOD)%'},"
            + "{'key':'x-absent','value':'%REQ(missing)%'}]}";
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, Settings));
        var client = await proxy.ConnectAsAsync("api");

        string[] forged = ["x-added: forged", "x-absent: forged", "x-envoy-auth-partial-body: false"];
        await client.RequestAsync("DELETE /a%2Fb?c=%41", ["Authorization: t", "X-A: 1", "Cookie: secret", .. forged]);

        var call = Assert.Single(service.Calls);
        Assert.Equal("DELETE /check/a%2Fb?c=%41", call.Line);
        Assert.Equal(
            ["authorization=t", "content-length=0", "host=web", "x-a=1", "x-added=DELETE"],
            call.Headers.Select(static it => $"{it.Key}={it.Value}").Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("/a..b/health", 200)]
    [InlineData("/a?b=/../health", 200)]
    [InlineData("/../health", 400)]
    [InlineData("/%2e%2E/health", 400)]
    [InlineData("/a%2F..%2F..%2Fhealth", 400)]
    [InlineData("/..;a/health", 400)]
    [InlineData("/..%5Chealth", 400)]
    public async Task Path_cannot_leave_the_prefix(string path, int expected)
    {
        await using var service = await TestAuthorizer.HttpAsync(200);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, "'pathPrefix':'/check'"));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync(path));
    }

    [Theory]
    [InlineData("x-user: alice", "x-user: root", "x-user: alice")]
    [InlineData("x-user: alice", "Connection: x-user", "x-user: alice")]
    [InlineData("x-user: alice", "x_user: root", "x-user: alice")]
    [InlineData("x-user: alice", "x.user: root", "x-user: alice")]
    [InlineData("x-envoy-auth-headers-to-remove: x-old-user", "x_old_user: root", null)]
    [InlineData("x-other: 1", "x-real-user: root", null)]
    [InlineData("x-other-user: alice", "X-USER: root", null)]
    [InlineData("x-envoy-auth-headers-to-remove: host, x-old-user", "x-old-user: root", null)]
    public async Task Client_cannot_forge_a_header_that_the_service_sets(string set, string sent, string? expected)
    {
        await using var service = await TestAuthorizer.HttpAsync(200, "", set);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, SetsUser));
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(200, await client.GetAsync("/", sent));

        var lines = Assert.Single((await proxy.StopAsync()).Requests).ToLowerInvariant().Split("\r\n");
        Assert.Equal(expected, lines.SingleOrDefault(static it => it.Contains("user:", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Allowed_request_and_its_response_get_the_selected_headers()
    {
        await using var service = await TestAuthorizer.HttpAsync(
            200,
            "",
            "x-role: b",
            "set-cookie: a=1",
            "x-secret: 1"
        );
        const string Settings =
            "'authorizationResponse':{'allowedUpstreamHeadersToAppend':{'patterns':[{'exact':'x-role'}]},"
            + "'allowedClientHeadersOnSuccess':{'patterns':[{'safeRegex':{'regex':'set-.*'}}]}}";
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, Settings));
        var client = await proxy.ConnectAsAsync("api");

        await client.GetAsync("/", "x-role: a");

        var request = Assert.Single((await proxy.StopAsync()).Requests);
        Assert.Contains("x-role: a,b\r\n", request, StringComparison.Ordinal);
        Assert.Contains("Set-Cookie: a=1\r\n", client.Response, StringComparison.Ordinal);
        Assert.DoesNotContain("x-secret", request + client.Response, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("'authorizationResponse':{'allowedClientHeaders':{'patterns':[{'exact':'x-a'}]}}", false)]
    public async Task Client_gets_the_denial_of_the_service(string settings, bool getsAllHeaders)
    {
        await using var service = await TestAuthorizer.HttpAsync(302, "log in", "location: /login", "x-b: 1");
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, settings));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(302, await client.GetAsync());

        Assert.Contains("Location: /login\r\n", client.Response, StringComparison.Ordinal);
        Assert.EndsWith("\r\n\r\nlog in", client.Response, StringComparison.Ordinal);
        Assert.Equal(getsAllHeaders, client.Response.Contains("x-b: 1", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Denial_with_an_oversized_body_is_a_failure()
    {
        await using var service = await TestAuthorizer.HttpAsync(401, new string('a', 300_000));
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(403, await client.GetAsync());
    }

    [Theory]
    [InlineData(false, "Content-Length: 4\r\n\r\nabcd", 401, "abcd false")]
    [InlineData(false, "Content-Length: 5\r\n\r\nabcde", 413, null)]
    [InlineData(false, "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n2\r\ncd\r\n0\r\n\r\n", 401, "abcd false")]
    [InlineData(false, "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n3\r\ncde\r\n0\r\n\r\n", 413, null)]
    [InlineData(false, "Transfer-Encoding: chunked\r\n\r\nzz\r\n", 400, null)]
    [InlineData(true, "x-envoy-auth-partial-body: false\r\nContent-Length: 5\r\n\r\nabcde", 401, "abcd true")]
    public async Task Service_gets_the_body_up_to_its_limit(bool allowsPart, string rest, int expected, string? seen)
    {
        await using var service = await TestAuthorizer.HttpAsync(401);
        var body = $"'withRequestBody':{{'maxRequestBytes':4,'allowPartialMessage':{(allowsPart ? "true" : "false")}}}";
        await using var proxy = await TestProxy.StartAsync(Sidecar(service).With("ExtAuthz", body));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.SendAsync($"POST / HTTP/1.1\r\nHost: web\r\n{rest}"));

        var bodies = service.Calls.Select(static it =>
            $"{Encoding.UTF8.GetString(it.Body)} {it.Headers["x-envoy-auth-partial-body"]}"
        );
        Assert.Equal(seen, bodies.SingleOrDefault());
    }

    [Theory]
    [InlineData("GET", "close")]
    [InlineData("POST", null)]
    public async Task Connection_is_not_reused_after_a_body_that_the_service_may_have_ignored(
        string method,
        string? expected
    )
    {
        await using var service = await TestAuthorizer.HttpAsync(401);
        var config = Sidecar(service).With("ExtAuthz", "'withRequestBody':{'maxRequestBytes':4}");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await client.SendAsync($"{method} / HTTP/1.1\r\nHost: web\r\nContent-Length: 1\r\n\r\na");

        Assert.Equal(expected, Assert.Single(service.Calls).Headers.GetValueOrDefault("connection"));
    }

    [Fact]
    public async Task Service_can_see_that_a_request_asks_for_a_WebSocket()
    {
        await using var service = await TestAuthorizer.HttpAsync(401);
        const string Settings = "'authorizationRequest':{'allowedHeaders':{'patterns':[{'exact':'upgrade'}]}}";
        var config = Sidecar(service, Settings)
            .With("HttpConnectionManager", "'upgradeConfigs':[{'upgradeType':'websocket'}]");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(401, await client.GetAsync("/", "Connection: upgrade", "Upgrade: websocket"));

        Assert.Equal("websocket", Assert.Single(service.Calls).Headers["upgrade"]);
    }

    [Theory]
    [InlineData("true", 200)]
    [InlineData("false", 404)]
    public async Task Routes_are_matched_again_only_with_ClearRouteCache(string clears, int expected)
    {
        await using var service = await TestAuthorizer.HttpAsync(200, "", "x-user: alice");
        var config = Sidecar(service, SetsUser)
            .With("ExtAuthz", $"'clearRouteCache':{clears}")
            .With("match", "'headers':[{'name':'x-user'}]");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Theory]
    [InlineData("httpService", "'pathPrefix':'.example.com'", "PathPrefix")]
    [InlineData("httpService", "'pathPrefix':'/a HTTP/1.1'", "PathPrefix")]
    [InlineData("ExtAuthz", "'withRequestBody':{}", "MaxRequestBytes")]
    [InlineData("ExtAuthz", "'statusOnError':{'code':100}", "StatusOnError")]
    [InlineData("ExtAuthz", "'httpService':null", "names no authorization service")]
    [InlineData("ExtAuthz", "'filterEnabled':{'defaultValue':{}}", "filter_enabled")]
    public async Task Invalid_filter_is_rejected(string message, string fields, string fault)
    {
        await using var service = await TestAuthorizer.HttpAsync(200);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));

        var faults = proxy.Apply(Sidecar(service).With(message, fields));

        Assert.Contains(fault, Assert.Single(faults), StringComparison.Ordinal);
    }

    /// <param name="settings">Further fields of Envoy's <c>HttpService</c>.</param>
    private static ProxyConfig Sidecar(TestAuthorizer service, string settings = "") =>
        new ProxyConfig("extension-ext-authz-grpc") { Authorizer = service.Address }
            .With("explicitHttpConfig", "'http2ProtocolOptions':null,'httpProtocolOptions':{}")
            .With("ExtAuthz", "'grpcService':null,'httpService':{'serverUri':{'cluster':'local_ext_authz'}}")
            .With("httpService", settings);
}
