using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.ExternalAuthorization;

/// <summary>A running proxy asks a gRPC authorization service about each request or connection.</summary>
public sealed class GrpcAuthorizerTests
{
    private const string Allow = "{'status':{}}";
    private const string Deny = "{'status':{'code':7}}";

    /// <summary>The recordings set <c>failure_mode_allow</c>, which must not let traffic pass.</summary>
    [Theory]
    [InlineData(Allow, 200)]
    [InlineData(Deny, 403)]
    [InlineData(null, 403)]
    [InlineData("{'status':{'code':16},'deniedResponse':{'status':{'code':401}}}", 401)]
    [InlineData("{'status':{'code':7},'deniedResponse':{'status':{'code':100}}}", 403)]
    [InlineData("{'status':{'code':7},'okResponse':{}}", 403)]
    [InlineData("{'deniedResponse':{}}", 403)]
    [InlineData("{'okResponse':{'headers':[{'header':{'key':'x-a','value':'1'}}]}}", 200)]
    [InlineData("{'okResponse':{'headers':[{'header':{'key':'x-a','value':'1\\r\\nx-b: 2'}}]}}", 403)]
    [InlineData("{'okResponse':{'headers':[{'header':{'key':'x a','value':'1'}}]}}", 403)]
    public async Task Only_a_valid_response_with_the_status_OK_allows_a_request(string? verdict, int expected)
    {
        await using var service = await TestAuthorizer.GrpcAsync(verdict);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Theory]
    [InlineData(Allow, 200)]
    [InlineData(Deny, TestClient.Closed)]
    [InlineData(null, TestClient.Closed)]
    public async Task Only_the_status_OK_allows_a_TCP_connection(string? verdict, int expected)
    {
        await using var service = await TestAuthorizer.GrpcAsync(verdict);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service, "extension-ext-authz-tcp"));
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
        var attributes = Assert.Single(service.Calls).Attributes;
        Assert.Equal(TestCertificates.FormatSpiffeId("api"), attributes.Source.Principal);
        Assert.Null(attributes.Request);
    }

    [Fact]
    public async Task Service_is_not_asked_about_a_connection_that_the_intentions_deny()
    {
        await using var service = await TestAuthorizer.GrpcAsync(Allow);
        var config = Sidecar(service, "extension-ext-authz-tcp").With("RBAC", "'rules':{}");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(TestClient.Closed, await client.GetAsync());
        Assert.Empty(service.Calls);
    }

    [Fact]
    public async Task Service_gets_the_request_and_the_verified_identity()
    {
        await using var service = await TestAuthorizer.GrpcAsync(Deny);
        var config = Sidecar(service)
            .With("ExtAuthz", "'includePeerCertificate':true,'withRequestBody':{'maxRequestBytes':9}")
            .With("grpcService", "'initialMetadata':[{'key':'x-key','value':'1'}]")
            .With("envoyGrpc", "'authority':'policy.example'");
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        var forged = $"x-forwarded-client-cert: URI={TestCertificates.FormatSpiffeId("admin")}";
        await client.SendAsync($"PUT /a?b HTTP/1.1\r\nHost: web\r\nX-A: 1\r\n{forged}\r\nContent-Length: 2\r\n\r\nhi");

        var call = Assert.Single(service.Calls);
        var (attributes, http) = (call.Attributes, call.Attributes.Request.Http);
        Assert.Equal("POST /envoy.service.auth.v3.Authorization/Check", call.Line);
        Assert.Equal(("policy.example", "1"), (call.Headers["host"], call.Headers["x-key"]));
        Assert.Equal(("PUT", "/a?b", "web", "hi", 2), (http.Method, http.Path, http.Host, http.Body, http.Size));
        Assert.Equal(("1", "/a?b"), (http.Headers["x-a"], http.Headers[":path"]));
        Assert.Equal(TestCertificates.FormatSpiffeId("api"), attributes.Source.Principal);
        Assert.Equal(TestCertificates.FormatSpiffeId("web"), attributes.Destination.Principal);
        Assert.StartsWith("-----BEGIN%20CERTIFICATE", attributes.Source.Certificate, StringComparison.Ordinal);
        Assert.Equal("api", attributes.MetadataContext.FilterMetadata["consul"].Fields["service"].StringValue);
    }

    [Fact]
    public async Task Service_changes_the_request_and_the_response_but_not_their_framing()
    {
        const string Verdict = """
            {'okResponse':{
              'headers':[{'header':{'key':'X-User','value':'alice'}},{'header':{'key':'x-role','value':'b'},'append':true},
                {'header':{'key':'transfer-encoding','value':'chunked'}},{'header':{'key':'host','value':'other'}}],
              'headersToRemove':['authorization'],
              'queryParametersToSet':[{'key':'user','value':'a b'}],
              'queryParametersToRemove':['admin'],
              'responseHeadersToAdd':[{'header':{'key':'x-seen','value':'1'}},{'header':{'key':'content-length','value':'9'}}]}}
            """;
        await using var service = await TestAuthorizer.GrpcAsync(Verdict);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));
        var client = await proxy.ConnectAsAsync("api");

        string[] headers = ["x-user: root", "x_user: root", "x-role: a", "Authorization: root"];
        Assert.Equal(200, await client.GetAsync("/?%61dmin=root&user=root&kept", headers));

        var request = Assert.Single((await proxy.StopAsync()).Requests);
        var lines = request.ToLowerInvariant().Split("\r\n").ToHashSet();
        Assert.Superset(
            new HashSet<string> { "get /?kept&user=a%20b http/1.1", "host: web", "x-user: alice", "x-role: a,b" },
            lines
        );
        Assert.DoesNotContain(lines, static it => it.EndsWith(": root", StringComparison.Ordinal));
        Assert.DoesNotContain("transfer-encoding: chunked", lines);
        Assert.Contains("x-seen: 1\r\n", client.Response, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("text/plain", 401, "Content-Type: text/html\r\n")]
    [InlineData("application/grpc", 200, "Content-Type: application/grpc\r\n")]
    [InlineData("application/grpc", 200, "Grpc-Status: 16\r\n")]
    public async Task Client_gets_the_denial_in_its_own_protocol(string type, int expected, string line)
    {
        const string Verdict =
            "{'status':{'code':7},'deniedResponse':{'status':{'code':401},'body':'log in',"
            + "'headers':[{'header':{'key':'Content-Type','value':'text/html'}}]}}";
        await using var service = await TestAuthorizer.GrpcAsync(Verdict);
        await using var proxy = await TestProxy.StartAsync(Sidecar(service));
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(expected, await client.GetAsync("/", $"Content-Type: {type}"));

        Assert.Contains(line, client.Response, StringComparison.Ordinal);
        Assert.Contains("log in", client.Response, StringComparison.Ordinal);
        Assert.Equal(0, (await proxy.StopAsync()).Connections);
    }

    private static ProxyConfig Sidecar(TestAuthorizer service, string recording = "extension-ext-authz-grpc") =>
        new(recording) { Authorizer = service.Address };
}
