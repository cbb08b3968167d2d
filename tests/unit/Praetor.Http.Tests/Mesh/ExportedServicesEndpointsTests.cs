using Praetor.Model.ConfigEntries;
using Xunit;

namespace Praetor.Http.Tests.Mesh;

public sealed class ExportedServicesEndpointsTests
{
    /// <summary>Bug: the list had the service of the servers, which is never exported.</summary>
    [Fact]
    public async Task Service_of_the_servers_is_not_listed()
    {
        const string Json = """
            {"Kind":"exported-services","Name":"default","Services":[
              {"Name":"consul","Consumers":[{"Peer":"east"}]},{"Name":"web","Consumers":[{"Peer":"east"}]}]}
            """;
        ConfigEntryRequest? written = null;
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            request =>
            {
                written ??= request as ConfigEntryRequest;
                return request is ConfigEntryRequest ? true : new ConfigEntryResponse { Entry = written?.Entry };
            }
        );
        using var body = new StringContent(Json);
        using var response = await agent.Client.PutAsync("/v1/config", body);

        var listed = await agent.Client.GetStringAsync("/v1/exported-services");

        Assert.Equal("""[{"Service":"web","Consumers":{"Peers":["east"]}}]""", listed.Trim());
    }
}
