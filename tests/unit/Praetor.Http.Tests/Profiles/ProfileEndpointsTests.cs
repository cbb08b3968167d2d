using System.IO.Compression;
using System.Net;
using System.Text;
using Praetor.Http.Profiles;
using Xunit;

namespace Praetor.Http.Tests.Profiles;

public sealed class ProfileEndpointsTests
{
    [Theory]
    [InlineData("", "text/html; charset=utf-8")]
    [InlineData("cmdline", "text/plain; charset=utf-8")]
    [InlineData("heap", "application/octet-stream")]
    [InlineData("mutex", "application/octet-stream")]
    [InlineData("goroutine", "application/octet-stream")]
    [InlineData("goroutine?debug=2", "text/plain; charset=utf-8")]
    public async Task Profiles_are_served_without_the_headers_of_the_API(string name, string type)
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync("/debug/pprof/" + name);

        Assert.Equal(
            (HttpStatusCode.OK, type),
            (response.StatusCode, response.Content.Headers.ContentType!.ToString())
        );
        Assert.Equal("nosniff", response.Headers.GetValues("X-Content-Type-Options").Single());
        Assert.False(response.Headers.Contains("X-Consul-Default-Acl-Policy"));
    }

    [Fact]
    public void Command_line_is_shown_without_its_secrets() =>
        Assert.Equal(
            "agent -hcl hidden --encrypt=hidden -dev",
            string.Join(' ', ProfileEndpoints.WithoutSecrets(["agent", "-hcl", "acl_token=1", "--encrypt=a=", "-dev"]))
        );

    [Fact]
    public async Task Goroutine_profile_lists_the_threads()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        var text = await agent.Client.GetStringAsync("/debug/pprof/goroutine?debug=1");
        await using var profile = new GZipStream(
            await agent.Client.GetStreamAsync("/debug/pprof/goroutine"),
            CompressionMode.Decompress
        );
        using var bytes = new MemoryStream();
        await profile.CopyToAsync(bytes);

        Assert.Equal("goroutine 7 [sleeping]:\nraft-core()\n\tprocessor time 2 s\n\n", text);
        Assert.Contains("raft-core", Encoding.Latin1.GetString(bytes.ToArray()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_profile_is_rejected_as_by_Go()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync("/debug/pprof/bogus");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal("Unknown profile\n", await response.Content.ReadAsStringAsync());
        Assert.Equal("1", response.Headers.GetValues("X-Go-Pprof").Single());
    }

    [Fact]
    public async Task Nothing_is_served_unless_it_is_enabled()
    {
        await using var agent = await ScriptedAgent.StartAsync("enable_debug = false", Unasked);
        using var response = await agent.Client.GetAsync("/debug/pprof/cmdline");

        Assert.Equal((HttpStatusCode.NotFound, ""), (response.StatusCode, await response.Content.ReadAsStringAsync()));
    }

    private static object Unasked(object request) => throw new InvalidOperationException($"asked {request}");
}
