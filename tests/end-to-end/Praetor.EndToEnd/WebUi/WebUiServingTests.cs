using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.WebUi;

public sealed partial class WebUiServingTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_embedded_web_UI_has_deep_links_a_fresh_nonce_and_compressed_assets()
    {
        await using var agent = new AgentProcess(static _ =>
            JsonNode
                .Parse(
                    """{"ui_config":{"enabled":true,"content_path":"/a/b","dashboard_url_templates":{"service":"http://h/\"><i>"}}}"""
                )!
                .AsObject()
        );
        await agent.StartAsync();
        agent.Http.DefaultRequestHeaders.Add("User-Agent", "Mozilla/5.0");

        using var response = await agent.Http.GetAsync("/a/b/dc1/kv/app.json", Cancelled);
        var page = await response.Content.ReadAsStringAsync(Cancelled);
        var policy = response.Headers.GetValues("Content-Security-Policy").Single();
        Assert.Matches("^default-src 'none'; script-src 'self'; .*frame-ancestors 'none'$", policy);
        Assert.Contains(policy[..policy.LastIndexOf(';')], page, StringComparison.Ordinal);
        Assert.Contains("&quot;ContentPath&quot;:&quot;/a/b/&quot;", page, StringComparison.Ordinal);
        Assert.DoesNotMatch("__[A-Z_]+__|<i>", page);
        Assert.NotEqual(page, await agent.Http.GetStringAsync("/", Cancelled));

        agent.Http.DefaultRequestHeaders.Add("Accept-Encoding", "gzip");
        using var script = await agent.Http.GetAsync("/a/b/" + Script().Match(page).Value, Cancelled);
        Assert.Equal("text/javascript", script.Content.Headers.ContentType?.MediaType);
        Assert.Equal(["gzip"], script.Content.Headers.ContentEncoding);
        Assert.Equal(TimeSpan.FromDays(365), script.Headers.CacheControl?.MaxAge);
        using var missing = await agent.Http.GetAsync("/a/b/assets/none.js", Cancelled);
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
    }

    [Fact]
    public async Task Web_UI_of_Consul_from_a_directory_gets_its_settings_and_scripts_but_no_content_security_policy()
    {
        // With the last slash, no file of the directory was found.
        await using var agent = new AgentProcess(static it => new JsonObject
        {
            ["ui_config"] = new JsonObject
            {
                ["dir"] = it.DirectoryPath + "/",
                ["metrics_provider_files"] = new JsonArray(Path.Combine(it.DirectoryPath, "p.js")),
            },
        });
        await File.WriteAllTextAsync(
            Path.Combine(agent.DirectoryPath, "index.html"),
            "{{.LocalDatacenter}} {{range .ExtraScripts}}{{.}}{{end}}",
            Cancelled
        );
        await File.WriteAllTextAsync(Path.Combine(agent.DirectoryPath, "p.js"), "provider()", Cancelled);
        await agent.StartAsync();
        agent.Http.DefaultRequestHeaders.Add("Accept", "text/html");

        using var page = await agent.Http.GetAsync("/ui", Cancelled);

        Assert.Equal("dc1 /ui/assets/compiled-metrics-providers.js", await page.Content.ReadAsStringAsync(Cancelled));
        Assert.False(page.Headers.Contains("Content-Security-Policy"));
        Assert.Equal(
            "provider()\n;\n",
            await agent.Http.GetStringAsync("/ui/assets/compiled-metrics-providers.js", Cancelled)
        );
    }

    [Fact]
    public async Task The_metrics_proxy_is_enabled_by_a_reload_and_passes_on_allowed_paths_without_the_token()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["ui_config"] = new JsonObject { ["enabled"] = true },
        });
        await agent.StartAsync();
        var url = $"http://127.0.0.1:{Ports.Free()}/base/";
        using var backend = new HttpListener { Prefixes = { url } };
        backend.Start();
        Assert.Equal(404, await StatusAsync("api/v1/query"));
        agent.WriteConfig(
            "60.json",
            JsonNode.Parse(
                $$"""{"ui_config":{"metrics_provider":"prometheus","metrics_proxy":{"base_url":"{{url}}","add_headers":[{"name":"X-Key","value":"k"}] } } }"""
            )!
        );
        await agent.PutAsync("/v1/agent/reload", "");
        agent.Http.DefaultRequestHeaders.Add("X-Consul-Token", "secret");
        agent.Http.DefaultRequestHeaders.Add("Authorization", "Bearer secret");

        Assert.Equal(403, await StatusAsync("api/v1/admin"));
        Assert.Equal(400, await StatusAsync("%252e%252e/admin"));
        Assert.Equal(400, await StatusAsync("api/v1/query/..;/admin"));
        var status = StatusAsync("api/v1/query?token=secret&query=a%26b");
        var call = await backend.GetContextAsync().WaitAsync(TimeSpan.FromMinutes(2), Cancelled);
        Assert.Equal("/base/api/v1/query?query=a%26b", call.Request.RawUrl);
        Assert.Equal("k", call.Request.Headers["X-Key"]);
        Assert.DoesNotContain("secret", call.Request.Headers.ToString(), StringComparison.Ordinal);
        call.Response.Redirect(url + "elsewhere");
        call.Response.Close();
        Assert.Equal(302, await status);

        async Task<int> StatusAsync(string target)
        {
            using var response = await agent.Http.GetAsync("/v1/internal/ui/metrics-proxy/" + target, Cancelled);
            return (int)response.StatusCode;
        }
    }

    [GeneratedRegex(@"assets/[\w.-]+\.js")]
    private static partial Regex Script();
}
