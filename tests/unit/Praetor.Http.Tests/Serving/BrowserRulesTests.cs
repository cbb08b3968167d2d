using Praetor.Acl.Tokens;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class BrowserRulesTests
{
    [Theory]
    [InlineData("POST", "Host: any.internal", 200)]
    [InlineData("POST", "Origin: https://evil.example|Sec-Fetch-Site: cross-site", 403)]
    [InlineData("POST", "Origin: http://localhost:3000|Sec-Fetch-Site: same-site", 403)]
    [InlineData("POST", "Host: agent:8500|Origin: http://agent:3000", 403)]
    [InlineData("POST", "Origin: null", 403)]
    [InlineData("GET", "Origin: https://evil.example|Sec-Fetch-Site: cross-site", 200)]
    [InlineData("POST", "Host: agent:8500|Origin: http://agent:8500", 200)]
    [InlineData("POST", "Origin: https://proxy.example|Sec-Fetch-Site: same-origin", 200)]
    [InlineData("POST", "Origin: http://proxy.example|X-Forwarded-Host: proxy.example", 200)]
    [InlineData("POST", "Host: proxy.internal|Origin: http://proxy.internal:8080", 200)]
    [InlineData("POST", "Origin: http://proxy.example:8080|X-Forwarded-Host: proxy.example", 200)]
    [InlineData("POST", "Origin: http://", 403)]
    [InlineData("POST", "Origin: https://cors.example|Sec-Fetch-Site: cross-site", 200)]
    public async Task Write_that_a_browser_marks_as_from_another_site_is_rejected(
        string method,
        string headers,
        int status
    )
    {
        var cors = new SortedList<string, string> { ["access-control-allow-origin"] = "https://cors.example" };

        Assert.Equal(status, await StatusAsync(new ApiSettings { ResponseHeaders = cors }, method, headers));
    }

    [Theory]
    [InlineData("GET", "Host: rebound.example:8500", 403)]
    [InlineData("POST", "Host: rebound.example|Origin: http://rebound.example|Sec-Fetch-Site: same-origin", 403)]
    [InlineData("GET", "Host: 127.0.0.1.rebound.example", 403)]
    [InlineData("GET", "Host: Agent.Example:8500", 200)]
    [InlineData("GET", "Host: agent.example.:8500", 200)]
    [InlineData("GET", "Host: localhost:8500", 200)]
    [InlineData("GET", "Host: [::1]:8500", 200)]
    [InlineData("POST", "Host: 10.0.0.1|Origin: http://agent.example:8080", 200)]
    [InlineData("POST", "Host: agent.example:8500|Origin: http://agent.example:3000", 403)]
    [InlineData("POST", "Host: 10.0.0.1|X-Forwarded-Host: agent.example:80|Origin: http://agent.example:3000", 403)]
    public async Task With_a_list_of_hosts_other_names_are_rejected(string method, string headers, int status) =>
        Assert.Equal(status, await StatusAsync(new ApiSettings { AllowedHosts = ["agent.example"] }, method, headers));

    /// <summary>Bug: a web page could read and write a default agent through DNS rebinding.</summary>
    [Theory]
    [InlineData("rebound.example:8500", 403)]
    [InlineData("REBOUND.example.", 403)]
    [InlineData("127.0.0.1.rebound.example", 403)]
    [InlineData("localhost.rebound.example", 403)]
    [InlineData("a.consul.rebound.example", 403)]
    [InlineData("rebound.notconsul", 403)]
    [InlineData("x.host.corp.example", 403)]
    [InlineData("127.0.0.1:8500", 200)]
    [InlineData("[::ffff:127.0.0.1]:8500", 200)]
    [InlineData("localhost", 200)]
    [InlineData("localhost.:8500", 200)]
    [InlineData("app.localhost", 200)]
    [InlineData("localhost.localdomain", 200)]
    [InlineData("consul-server:8500", 200)]
    [InlineData("Host.Corp.Example", 200)]
    [InlineData("consul.service.consul:8500", 200)]
    [InlineData("consul.service.alt.example.", 200)]
    [InlineData("consul.default.svc.cluster.local", 200)]
    [InlineData("host.docker.internal", 200)]
    public async Task By_default_only_public_names_are_rejected_on_the_loopback_address(string host, int status)
    {
        var settings = new ApiSettings { HostName = "host.corp.example", DnsDomains = ["consul.", "alt.example", ""] };

        Assert.Equal(status, await StatusAsync(settings, "GET", $"Host: {host}"));
        Assert.Equal(status, await StatusAsync(settings, "POST", $"Host: {host}|Origin: http://{host}"));
    }

    [Theory]
    [InlineData("", 200)]
    [InlineData("default-token", 403)]
    public async Task Public_name_is_allowed_if_ACLs_deny_requests_without_a_token(string defaultToken, int status)
    {
        var settings = new ApiSettings { DeniesByDefault = true, AgentTokens = new AgentTokens() };
        settings.AgentTokens.Set(AgentTokenKind.Default, defaultToken);

        Assert.Equal(status, await StatusAsync(settings, "GET", "Host: ui.example"));
    }

    private static async Task<int> StatusAsync(ApiSettings settings, string method, string headers)
    {
        await using var server = await RunningServer.StartAsync(
            [new Route("GET POST /v1/a", Scope.Namespace, "", static it => it.RespondAsync(200))],
            settings
        );
        using var request = new HttpRequestMessage(new HttpMethod(method), "/v1/a");
        foreach (var header in headers.Split('|').Select(static it => it.Split(": ")))
        {
            request.Headers.Add(header[0], header[1]);
        }

        using var response = await server.Client.SendAsync(request);
        return (int)response.StatusCode;
    }
}
