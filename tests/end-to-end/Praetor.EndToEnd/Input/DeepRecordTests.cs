using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Input;

public sealed class DeepRecordTests
{
    private const string Proxy =
        """ "Kind":"connect-proxy","Port":1,"Proxy":{"DestinationServiceName":"web","Config":@} """;

    private const string Lua =
        """{"Name":"builtin/lua","Arguments":{"ProxyType":"connect-proxy","Listener":"inbound","Script":"s","Other":@}}""";

    /// <summary>Bug: the entry was committed, and the server ended when it applied it, at every start again.</summary>
    [Theory]
    [InlineData(
        "/v1/catalog/register",
        """{"Node":"n","Address":"10.0.0.1","Service":{"Service":"p",""" + Proxy + "}}",
        45
    )]
    [InlineData("/v1/agent/service/register", """{"Name":"p",""" + Proxy + "}", 45)]
    [InlineData("/v1/config", """{"Kind":"service-defaults","Name":"web","EnvoyExtensions":[""" + Lua + "]}", 44)]
    public async Task A_record_that_could_not_be_read_back_is_rejected(string path, string body, int depthMax)
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();

        foreach (var depth in (int[])[61, 62, 100])
        {
            using var response = await agent.Http.PutAsync(path, new StringContent(Nested(body, depth)));
            Assert.Contains(
                "nests more than 48 levels",
                await response.Content.ReadAsStringAsync(),
                StringComparison.Ordinal
            );
        }

        Assert.True(await agent.PutAsync(path, Nested(body, depthMax)));
    }

    private static string Nested(string body, int depth) =>
        body.Replace(
            "@",
            string.Concat(Enumerable.Repeat("{\"a\":", depth)) + "1" + new string('}', depth),
            StringComparison.Ordinal
        );
}
