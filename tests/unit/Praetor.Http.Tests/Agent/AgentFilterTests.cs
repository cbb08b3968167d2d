using System.Net;
using Praetor.Agent.Local;
using Praetor.Foundation.Filters;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Http.Tests.Agent;

/// <summary>
/// Filters on what the agent itself knows, where the recordings of a real agent (<c>http_filter_agent</c>) end.
/// </summary>
public sealed class AgentFilterTests
{
    /// <summary>Consul checks the selectors of this filter only against a check that exists.</summary>
    [Fact]
    public async Task Invalid_check_selector_is_rejected_only_once_a_check_exists()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "never");
        Assert.Equal((HttpStatusCode.OK, "{}"), await GetAsync(agent, "checks?filter=Nope==1"));
        Assert.Equal(HttpStatusCode.InternalServerError, (await GetAsync(agent, "checks?filter=Nope")).Status);

        var check = new HealthCheck { CheckID = "disk", Name = "disk" };
        agent.Local.Change(view => view.With(new CheckEntry { Check = check }));

        Assert.Equal(
            (HttpStatusCode.InternalServerError, "Selector \"Nope\" is not valid"),
            await GetAsync(agent, "checks?filter=Nope==1")
        );
        Assert.Equal((HttpStatusCode.OK, "{}"), await GetAsync(agent, "checks?filter=Name!=disk"));
    }

    /// <summary>In Consul this ends the connection: the service has no such record.</summary>
    [Fact]
    public async Task Service_without_a_proxy_is_compared_as_if_the_proxy_were_empty()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "never");
        var service = new NodeService { ID = "web", Service = "web" };
        agent.Local.Change(view => view.With(new ServiceEntry { Service = service }));

        Assert.Equal((HttpStatusCode.OK, "{}"), await GetAsync(agent, "services?filter=Proxy.Mode==direct"));
        var (_, found) = await GetAsync(agent, "services?filter=Proxy.Mode!=direct");
        Assert.Contains("\"web\"", found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Filter_that_needs_too_much_work_is_an_error()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "never");
        var check = new HealthCheck { CheckID = "disk", Notes = new string('a', 2_000_000) };
        agent.Local.Change(view => view.With(new CheckEntry { Check = check }));

        Assert.Equal(
            (HttpStatusCode.InternalServerError, RecordFilter.TooMuchWork),
            await GetAsync(agent, $"checks?filter=Notes+contains+{new string('b', 20_000)}")
        );
    }

    private static async Task<(HttpStatusCode Status, string Text)> GetAsync(ScriptedAgent agent, string path)
    {
        using var response = await agent.Client.GetAsync($"/v1/agent/{path}");
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
