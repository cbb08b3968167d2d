using System.Net;
using Praetor.Agent.Local;
using Praetor.Http.Routing;
using Praetor.Http.Tests.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Journal;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Routing;

/// <summary>Requests whose path has an empty segment, a dot segment or an unprintable character.</summary>
public sealed class UncleanPathTests
{
    /// <summary>Bug: Python's clients followed the redirect without the body, and emptied another key.</summary>
    [Theory]
    [InlineData("PUT", "/v1/kv/app//port", "/v1/kv/app/port")]
    [InlineData("PUT", "/v1/kv/app%2F%2Fport", "/v1/kv/app/port")]
    [InlineData("PUT", "/v1/kv//app", "/v1/kv/app")]
    [InlineData("PUT", "/v1/kv/a/./b", "/v1/kv/a/b")]
    [InlineData("PUT", "/v1/kv/a/%2E%2E/b", "/v1/kv/b")]
    [InlineData("PUT", "//v1/txn", "/v1/txn")]
    [InlineData("POST", "/v1//query", "/v1/query")]
    [InlineData("DELETE", "/v1/kv/app//?recurse", "/v1/kv/app/")]
    [InlineData("DELETE", "/v1/kv?recurse", "/v1/kv/")]
    [InlineData("DELETE", "/v1/config/service-defaults//web", "/v1/config/service-defaults/web")]
    [InlineData("PUT", "/v1/agent/service/deregister//web", "/v1/agent/service/deregister/web")]
    public async Task Write_is_rejected_and_a_read_is_redirected(string method, string target, string clean)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);

        var write = await SendAsync(agent.Client, method, target);
        var read = await SendAsync(agent.Client, "GET", target);

        Assert.Equal((HttpStatusCode.BadRequest, null), (write.Status, write.Location));
        Assert.Contains($"If you mean {clean},", write.Text, StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.MovedPermanently, clean), (read.Status, read.Location?.Split('?')[0]));
        Assert.Empty(agent.Requests);
    }

    [Theory]
    [InlineData("PUT", "/v1/kv/app/")]
    [InlineData("PUT", "/v1/kv/app/..port")]
    [InlineData("DELETE", "/v1/kv/app/?recurse")]
    public async Task Trailing_slash_and_dots_within_a_segment_are_clean(string method, string target)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => true);

        Assert.Equal(HttpStatusCode.OK, (await SendAsync(agent.Client, method, target)).Status);
    }

    [Theory]
    [InlineData("web-http://10.0.0.1:80")]
    [InlineData("web-1\r")]
    [InlineData("/web")]
    [InlineData("a/../b")]
    [InlineData("..")]
    public async Task Exact_name_reaches_its_handler(string name)
    {
        var route = new Route(
            "GET PUT /v1/a/",
            Scope.Namespace,
            "",
            static it => it.RespondWithTextAsync(200, it.PathRestText())
        )
        {
            IsExactName = it => it == name,
        };
        await using var server = await RunningServer.StartAsync([route]);
        var target = "/v1/a/" + Uri.EscapeDataString(name);

        Assert.Equal(name, (await SendAsync(server.Client, "PUT", target)).Text);
        Assert.Equal(name, (await SendAsync(server.Client, "GET", target)).Text);
        Assert.Equal(HttpStatusCode.BadRequest, (await SendAsync(server.Client, "PUT", target + "//")).Status);
    }

    /// <summary>Bug: a service with a URL in its ID could not be deregistered.</summary>
    [Theory]
    [InlineData("service/", "s//1")]
    [InlineData("service/deregister/", "s//1")]
    [InlineData("service/maintenance/", "s//1")]
    [InlineData("health/service/id/", "s//1")]
    [InlineData("check/deregister/", "c//1")]
    [InlineData("check/pass/", "c//1")]
    [InlineData("check/warn/", "c//1")]
    [InlineData("check/fail/", "c//1")]
    [InlineData("check/update/", "c//1")]
    public async Task ID_of_a_registered_service_or_check_is_an_exact_name(string endpoint, string id)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        agent.Local.Change(static view =>
            view.With(
                    new ServiceEntry
                    {
                        Service = new NodeService { ID = "s//1", Service = "s" },
                    }
                )
                .With(new CheckEntry { Check = new HealthCheck { CheckID = "c//1" } })
        );

        var isExact = agent.Routes.Single(it => it.Pattern == "/v1/agent/" + endpoint).IsExactName;

        Assert.Equal((true, false), (isExact?.Invoke(id), isExact?.Invoke(id + "2")));
    }

    [Fact]
    public async Task Config_entry_and_history_of_a_key_are_deleted_by_their_exact_names()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.Invalid("reached the server"));

        await SendAsync(agent.Client, "DELETE", "/v1/config/service-defaults/a//b");
        await SendAsync(agent.Client, "DELETE", "/v1/praetor/journal/kv/a//b");

        Assert.Equal("a//b", agent.Requests.OfType<ConfigEntryRequest>().Single().Entry.Name);
        Assert.Equal("a//b", agent.Requests.OfType<JournalPurgeRequest>().Single().Key.ToString());
    }

    private static async Task<(HttpStatusCode Status, string? Location, string Text)> SendAsync(
        HttpClient toServer,
        string method,
        string target
    )
    {
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        using var client = new HttpClient(handler);
        var unchanged = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        using var request = new HttpRequestMessage(
            new HttpMethod(method),
            new Uri($"http://{toServer.BaseAddress?.Authority}{target}", unchanged)
        );
        using var response = await client.SendAsync(request);
        return (
            response.StatusCode,
            response.Headers.Location?.OriginalString,
            await response.Content.ReadAsStringAsync()
        );
    }
}
