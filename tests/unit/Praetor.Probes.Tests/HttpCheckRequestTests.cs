using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Probes.Tests;

/// <summary>What HTTP checks send, and how they follow redirects: as Go's client does.</summary>
public sealed class HttpCheckRequestTests
{
    private readonly HttpProbe _probe = new(TimeProvider.System, static () => null);

    /// <summary>Such a check was always critical: .NET keeps headers about the content apart.</summary>
    [Theory]
    [InlineData("", "GET")]
    [InlineData("{}", "POST")]
    public async Task Headers_about_the_content_are_sent_with_and_without_a_body(string body, string method)
    {
        await using var server = new LocalServer(static _ => LocalServer.Response("200 OK", ""));
        var type = new CheckType
        {
            Http = $"http://{server.Address}/",
            Method = method,
            Body = body,
            Header = Headers(("Content-Type", "application/json"), ("Allow", "GET"), ("Content-Length", "99")),
        };
        Assert.Equal(HealthStatus.Passing, (await Probing.RunAsync(_probe, type)).Status);
        Assert.Contains("Content-Type: application/json\r\n", server.Request, StringComparison.Ordinal);
        Assert.Contains("Allow: GET\r\n", server.Request, StringComparison.Ordinal);
        Assert.DoesNotContain("Content-Length: 99", server.Request, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("u:p%40ss", "dTpwQHNz")]
    [InlineData("u", "dTo=")]
    public async Task User_and_password_of_the_URL_are_sent_also_after_a_redirect(string user, string encoded)
    {
        await using var server = new LocalServer(RedirectTo("/to"));
        var type = new CheckType { Http = $"http://{user}@{server.Address}/from" };
        Assert.Equal(HealthStatus.Passing, (await Probing.RunAsync(_probe, type)).Status);
        Assert.StartsWith("GET /to ", server.Request, StringComparison.Ordinal);
        Assert.Contains($"Authorization: Basic {encoded}\r\n", server.Request, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Passwords_do_not_appear_in_the_reason_of_a_failure()
    {
        var address = Probing.ClosedAddress();
        var (_, output) = await Probing.RunAsync(_probe, new CheckType { Http = $"http://u:secret@{address}/" });
        Assert.StartsWith($"Get \"http://u:***@{address}/\": dial tcp", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Passwords_do_not_appear_beside_the_status()
    {
        await using var server = new LocalServer(RedirectTo("/to"));
        var (_, output) = await Probing.RunAsync(
            _probe,
            new CheckType { Http = $"http://u:secret@{server.Address}/from" }
        );
        Assert.StartsWith($"HTTP GET http://u:***@{server.Address}/from: 200", output, StringComparison.Ordinal);
    }

    /// <summary>.NET's client drops the header on every redirect.</summary>
    [Fact]
    public async Task Authorization_is_sent_after_a_redirect_to_the_same_host_and_to_no_other()
    {
        await using var other = new LocalServer(static _ => LocalServer.Response("200 OK", ""));
        foreach (var (host, isSent) in new[] { ("127.0.0.1", true), ("localhost", false) })
        {
            var port = other.Address.Split(':')[1];
            await using var server = new LocalServer(RedirectTo($"http://{host}:{port}/to"));
            var type = new CheckType
            {
                Http = $"http://{server.Address}/from",
                Header = Headers(("Authorization", "Bearer t"), ("X-Probe", "one")),
            };
            Assert.Equal(HealthStatus.Passing, (await Probing.RunAsync(_probe, type)).Status);
            Assert.Equal(isSent, other.Request!.Contains("Authorization: Bearer t\r\n", StringComparison.Ordinal));
            Assert.Contains("X-Probe: one\r\n", other.Request, StringComparison.Ordinal);
        }
    }

    /// <summary>.NET's client does not follow such a redirect.</summary>
    [Fact]
    public async Task A_redirect_from_https_to_http_is_followed()
    {
        await using var plain = new LocalServer(static _ => LocalServer.Response("200 OK", "plain"));
        await using var server = new TlsServer("web.internal", TimeSpan.FromDays(10))
        {
            Response = Redirect("302 Found", $"http://{plain.Address}/"),
        };
        var type = new CheckType { Http = $"https://{server.Address}/", TlsSkipVerify = true };
        Assert.Equal(
            (HealthStatus.Passing, $"HTTP GET {type.Http}: 200 OK Output: plain"),
            await Probing.RunAsync(_probe, type)
        );
    }

    [Theory]
    [InlineData("302 Found", "POST", "GET /to ", false)]
    [InlineData("303 See Other", "HEAD", "HEAD /to ", false)]
    [InlineData("307 Temporary Redirect", "POST", "POST /to ", true)]
    [InlineData("308 Permanent Redirect", "PUT", "PUT /to ", true)]
    public async Task Status_of_a_redirect_decides_about_method_and_body(
        string status,
        string method,
        string start,
        bool hasBody
    )
    {
        await using var server = new LocalServer(request =>
            request.Contains(" /from ", StringComparison.Ordinal)
                ? Redirect(status, "/to")
                : LocalServer.Response("200 OK", "")
        );
        var type = new CheckType
        {
            Http = $"http://{server.Address}/from",
            Method = method,
            Body = "question",
        };
        await Probing.RunAsync(_probe, type);
        Assert.StartsWith(start, server.Request, StringComparison.Ordinal);
        Assert.Equal(hasBody, server.Request!.Contains("Content-Length: 8\r\n", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_check_stops_after_ten_redirects()
    {
        await using var server = new LocalServer(static _ => Redirect("302 Found", "/again"));
        Assert.Equal(
            (HealthStatus.Critical, "Get \"/again\": stopped after 10 redirects"),
            await Probing.RunAsync(_probe, new CheckType { Http = $"http://{server.Address}/" })
        );
    }

    /// <summary>Such a check was logged as a defect of the agent at every run.</summary>
    [Fact]
    public async Task A_definition_that_cannot_be_sent_is_critical_with_a_plain_reason()
    {
        var type = new CheckType { Http = "http://127.0.0.1:1/" };
        await AssertRejected(type with { Method = "PO ST" }, "net/http: invalid method \"PO ST\"");
        await AssertRejected(
            type with
            {
                Header = Headers(("Bad Name", "x")),
            },
            "Get \"http://127.0.0.1:1/\": net/http: invalid header field name \"Bad Name\""
        );
        await AssertRejected(
            type with
            {
                Header = Headers(("X", "a\r\nb")),
            },
            "Get \"http://127.0.0.1:1/\": net/http: invalid header field value for \"X\""
        );
    }

    [Theory]
    [InlineData("127.0.0.1:1/health", "unsupported protocol scheme \"\"")]
    [InlineData("web.internal/health", "unsupported protocol scheme \"\"")]
    [InlineData("/health", "unsupported protocol scheme \"\"")]
    [InlineData("localhost:80/health", "unsupported protocol scheme \"localhost\"")]
    [InlineData("ftp://web.internal/", "unsupported protocol scheme \"ftp\"")]
    [InlineData("http://", "invalid URL")]
    public Task A_URL_that_is_not_HTTP_is_critical_with_a_plain_reason(string url, string reason) =>
        AssertRejected(new CheckType { Http = url }, $"Get \"{url}\": {reason}");

    [Fact]
    public async Task Empty_Accept_header_selects_the_default()
    {
        await using var server = new LocalServer(static _ => LocalServer.Response("200 OK", ""));
        await Probing.RunAsync(_probe, new() { Http = $"http://{server.Address}/", Header = Headers(("Accept", "")) });
        Assert.Contains("Accept: text/plain, text/*, */*\r\n", server.Request, StringComparison.Ordinal);
    }

    [Fact]
    public Task Malformed_Host_header_is_not_sent() =>
        AssertRejected(
            new() { Http = "http://127.0.0.1:1/", Header = Headers(("Host", "http://web/")) },
            "Get \"http://127.0.0.1:1/\": http: invalid Host header. Write it as HOST or HOST:PORT."
        );

    /// <summary>It was shown as <c>[[::1]]:1</c>.</summary>
    [Fact]
    public async Task An_IPv6_address_is_shown_in_one_pair_of_brackets()
    {
        var (_, output) = await Probing.RunAsync(_probe, new CheckType { Http = "http://[::1]:1/" });
        Assert.StartsWith("Get \"http://[::1]:1/\": dial tcp [::1]:1: connect: ", output, StringComparison.Ordinal);
    }

    private async Task AssertRejected(CheckType type, string output) =>
        Assert.Equal((HealthStatus.Critical, output), await Probing.RunAsync(_probe, type));

    private static Func<string, string> RedirectTo(string location) =>
        request =>
            request.StartsWith("GET /from ", StringComparison.Ordinal)
                ? Redirect("302 Found", location)
                : LocalServer.Response("200 OK", "");

    private static string Redirect(string status, string location) =>
        $"HTTP/1.1 {status}\r\nConnection: close\r\nLocation: {location}\r\nContent-Length: 0\r\n\r\n";

    private static SortedList<string, IReadOnlyList<string>?> Headers(params (string Name, string Value)[] headers)
    {
        var list = new SortedList<string, IReadOnlyList<string>?>(StringComparer.Ordinal);
        foreach (var (name, value) in headers)
        {
            list.Add(name, [value]);
        }

        return list;
    }
}
