using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

/// <summary>A running proxy applies intentions to each HTTP request.</summary>
public sealed class HttpIntentionTests
{
    // "bad" is denied. "api" is denied below /v1/, except for GET /v1/secret.
    // "api" is also denied if a request matches the conditions on all of the headers x-a to x-f.
    private const string DefaultAllow = "intentions-l7-permissions";

    // "good" is allowed. "api" may GET most paths outside of /v1/. All other services are allowed below /public.
    private const string DefaultDeny = "intentions-l7-default-deny";

    // Praetor's xDS server adds normalizePath by default. The recorded version of Consul did not.
    private const string Normalize = "'normalizePath':true";
    private const string MergeSlashes = Normalize + ",'mergeSlashes':true";
    private const string UnescapeSlashes = Normalize + ",'pathWithEscapedSlashesAction':'UNESCAPE_AND_FORWARD'";
    private const string RedirectSlashes = Normalize + ",'pathWithEscapedSlashesAction':'UNESCAPE_AND_REDIRECT'";
    private const string RejectSlashes = Normalize + ",'pathWithEscapedSlashesAction':'REJECT_REQUEST'";

    [Theory]
    [InlineData(DefaultAllow, "good", "GET /v1/users", 200)]
    [InlineData(DefaultAllow, "bad", "GET /", 403)]
    [InlineData(DefaultAllow, "api", "GET /v2/users", 200)]
    [InlineData(DefaultAllow, "api", "GET /v1/users", 403)]
    [InlineData(DefaultAllow, "api", "GET /v1/secret?a=b", 200)]
    [InlineData(DefaultAllow, "api", "DELETE /v1/secret", 403)]
    [InlineData(DefaultDeny, "good", "DELETE /users", 200)]
    [InlineData(DefaultDeny, "api", "GET /users", 200)]
    [InlineData(DefaultDeny, "api", "DELETE /users", 403)]
    [InlineData(DefaultDeny, "other", "GET /public/a", 200)]
    [InlineData(DefaultDeny, "other", "GET /users", 403)]
    [InlineData(DefaultDeny, "other", "GET /users?/public", 403)]
    public async Task Request_reaches_the_application_only_if_the_intentions_allow_it(
        string recording,
        string source,
        string request,
        int expected
    )
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(recording));
        var client = await proxy.ConnectAsAsync(source);

        await proxy.AssertOutcomeAsync(expected, await client.RequestAsync(request));
    }

    [Theory]
    [InlineData(DefaultAllow, "api", "/v1;x/users", 403)]
    [InlineData(DefaultAllow, "api", "/;x/v1/users", 403)]
    [InlineData(DefaultAllow, "api", "/v2/..;/v1/users", 403)]
    [InlineData(DefaultAllow, "api", "/v2/cart;jsessionid=1", 200)]
    [InlineData(DefaultDeny, "api", "/v1;x/users", 403)]
    [InlineData(DefaultDeny, "other", "/public/a;x", 200)]
    [InlineData(DefaultDeny, "other", "/;x/public/a", 403)]
    public async Task Path_parameter_neither_passes_a_deny_nor_gains_an_allow(
        string recording,
        string source,
        string path,
        int expected
    )
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(recording));
        var client = await proxy.ConnectAsAsync(source);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync(path));
    }

    [Theory]
    [InlineData("/v2/users", 200)]
    [InlineData("/v1/users", 403)]
    public async Task Intentions_apply_to_HTTP2(string path, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(DefaultAllow));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetWithHttp2Async(path));
    }

    [Theory]
    [InlineData("x-b: other", 200)]
    [InlineData("x-b: e", 403)]
    [InlineData("X-B: e", 403)]
    [InlineData("x-b: other\r\nx-b: e", 403)]
    [InlineData("x-b: e , other", 403)]
    [InlineData("x-b: \te ", 403)]
    public async Task Intentions_match_a_header_in_any_spelling(string header, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(DefaultAllow));
        var client = await proxy.ConnectAsAsync("api");

        var status = await client.GetAsync("/", "x-a: 1", header, "x-c: p", "x-d: s", "x-e: r", "x-f: yes");

        await proxy.AssertOutcomeAsync(expected, status);
    }

    [Theory]
    [InlineData(Normalize, "/v2/./users", 200)]
    [InlineData(Normalize, "/./v1/users", 403)]
    [InlineData(Normalize, "/v2/../v1/users", 403)]
    [InlineData(Normalize, "/../v1/users", 403)]
    [InlineData(Normalize, "/v2/%2e%2E/v1/users", 403)]
    [InlineData(Normalize, "/%761/users", 403)]
    [InlineData(Normalize, "/v1\\users", 403)]
    [InlineData(Normalize, "http://web/v2/users", 200)]
    [InlineData(Normalize, "http://web/v1/users", 403)]
    [InlineData(Normalize, "/%%37%361/users", 400)]
    [InlineData(MergeSlashes, "//v2/users", 200)]
    [InlineData(MergeSlashes, "//v1/users", 403)]
    [InlineData(UnescapeSlashes, "/v2%2Fusers", 200)]
    [InlineData(UnescapeSlashes, "/v1%2Fusers", 403)]
    [InlineData(UnescapeSlashes, "/v2%2f..%5cv1/users", 403)]
    [InlineData(RedirectSlashes, "/v1%2Fusers", 307)]
    [InlineData(RejectSlashes, "/v2/users", 200)]
    [InlineData(RejectSlashes, "/v1%2Fusers", 400)]
    [InlineData(RejectSlashes, "/v2/..;/v1/users", 400)]
    [InlineData(RejectSlashes, "/v2/%2e%2E;x/v1/users", 400)]
    [InlineData(RejectSlashes, "/v2/..%3B/v1/users", 400)]
    [InlineData(RejectSlashes, "/v2\\..;/v1/users", 400)]
    [InlineData(RejectSlashes, "/.;/v1/users", 400)]
    [InlineData(RejectSlashes, "/v2/cart..;jsessionid=1?next=/..;/", 200)]
    public async Task Another_spelling_of_a_denied_path_does_not_bypass_the_intention(
        string normalization,
        string target,
        int expected
    )
    {
        var config = new ProxyConfig(DefaultAllow).With("HttpConnectionManager", normalization);
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync(target));
    }

    [Fact]
    public async Task Application_receives_the_path_that_the_intentions_have_allowed()
    {
        var config = new ProxyConfig(DefaultDeny).With("HttpConnectionManager", Normalize);
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("other");

        Assert.Equal(403, await client.GetAsync("/public/../users"));
        Assert.Equal(200, await client.GetAsync("/users/../public/%252e%252e/a"));

        var request = Assert.Single((await proxy.StopAsync()).Requests);
        Assert.StartsWith("GET /public/%252e%252e/a HTTP/1.1", request, StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_deny_cancels_an_open_request_and_applies_to_the_next_request_of_the_connection()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        var bad = await proxy.ConnectAsAsync("bad");
        var good = await proxy.ConnectAsAsync("good");
        Assert.Equal(200, await good.GetAsync());
        var held = bad.GetAsync(TestApplication.HeldPath);
        await proxy.Application.HoldsRequestAsync();

        Assert.Empty(proxy.Apply(new ProxyConfig(DefaultAllow)));

        Assert.Equal(403, await held);
        Assert.Equal(403, await bad.GetAsync());
        Assert.Equal(200, await good.GetAsync());
        Assert.Equal(3, (await proxy.StopAsync()).Requests.Count);
    }
}
