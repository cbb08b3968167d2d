using System.Text;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>
/// Configuration entries over HTTP, with the responses of a recorded Consul 1.16.4 (golden scenario config_entries).
/// </summary>
public sealed class ConfigEntryTests : IAsyncLifetime
{
    private readonly AgentProcess _agent = new();

    public async ValueTask InitializeAsync() => await _agent.StartAsync();

    public ValueTask DisposeAsync() => _agent.DisposeAsync();

    [Fact]
    public async Task Entries_are_written_read_listed_and_deleted()
    {
        await ExpectAsync("PUT", "", """{"Kind": "service-defaults", "Name": "api", "Protocol": "http"}""", "200 true");
        await ExpectAsync("PUT", "", """{"Kind": "proxy-defaults", "Name": "global"}""", "200 true");
        await ExpectAsync(
            "PUT",
            "",
            """{"Kind": "exported-services", "Name": "default", "Services": [{"Name": "web", "Consumers": [{"Peer": "p"}]}]}""",
            "200 true"
        );
        await ExpectAsync(
            "GET",
            "/service-defaults/api",
            "",
            """200 {"Kind":"service-defaults","Name":"api","Protocol":"http","""
        );
        await ExpectAsync("GET", "/service-defaults", "", """200 [{"Kind":"service-defaults","Name":"api",""");
        await ExpectAsync("GET", "/proxy-defaults", "", """200 [{"Kind":"proxy-defaults","Name":"global",""");
        await ExpectAsync(
            "GET",
            "/exported-services/default",
            "",
            """200 {"Kind":"exported-services","Name":"default","Services":[{"Name":"web","Consumers":[{"Peer":"p"}]}]"""
        );
        await ExpectAsync("DELETE", "/service-defaults/api", "", "200 {}");
        await ExpectAsync(
            "GET",
            "/service-defaults/api",
            "",
            """404 Config entry not found for "service-defaults" / "api" """.TrimEnd()
        );
    }

    [Fact]
    public async Task Check_and_set_index_decides_whether_a_config_entry_changes()
    {
        const string Entry = """{"Kind": "service-defaults", "Name": "fresh"}""";

        await ExpectAsync("PUT", "?cas=0", Entry, "200 true");
        await ExpectAsync("DELETE", "/service-defaults/fresh?cas=1", "", "200 false");
        await ExpectAsync("PUT", "?cas=abc", Entry, """500 strconv.ParseUint: parsing "abc": invalid syntax""");
        await ExpectAsync("GET", "/service-defaults?dc=zz", "", "500 No path to datacenter");
        await ExpectAsync("DELETE", "/service-defaults", "", "404 Must provide both a kind and name to delete");
    }

    private async Task ExpectAsync(string method, string target, string body, string beginning)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/v1/config{target}");
        request.Content = body.Length > 0 ? new StringContent(body, Encoding.UTF8, "application/json") : null;
        using var response = await _agent.Http.SendAsync(request);
        Assert.StartsWith(
            beginning,
            $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}",
            StringComparison.Ordinal
        );
    }
}
