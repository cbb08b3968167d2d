using System.Net;
using Praetor.Model.Keyrings;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Operations;

/// <summary>What the recordings of a real agent don't show: the golden scenario <c>keyring</c> has the rest.</summary>
public sealed class KeyringEndpointsTests
{
    private const string Key = "cg8StVXbQJ0gPvMd9o7yrg==";

    [Theory]
    [InlineData("GET", "list")]
    [InlineData("POST", "install")]
    [InlineData("PUT", "use")]
    [InlineData("DELETE", "remove")]
    public async Task Each_HTTP_method_maps_to_its_keyring_operation(string method, string operation)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => new KeyringResponses());
        using var response = await SendAsync(agent, method, "?relay-factor=5&token=secret");

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var request = Assert.IsType<KeyringRequest>(Assert.Single(agent.Requests));
        Assert.Equal((operation, 5, "secret"), (request.Operation, request.RelayFactor, request.Token));
        Assert.Equal(operation == "list" ? "" : Key, request.Key);
        Assert.Equal(("", false, false), (request.Datacenter, request.Forwarded, request.LocalOnly));
    }

    [Theory]
    [InlineData("PUT", "?relay-factor=-1", "Invalid relay-factor: Relay factor must be in range: [0, 5]")]
    [InlineData("GET", "?relay-factor=x", "Error parsing relay factor: strconv.Atoi: parsing \"x\": invalid syntax")]
    [InlineData("GET", "?local-only=x", "Error parsing local-only: strconv.ParseBool: parsing \"x\": invalid syntax")]
    [InlineData("DELETE", "?local-only=1", "Invalid use of local-only: local-only can only be set for list requests")]
    public async Task Invalid_parameters_are_rejected_without_calling_a_server(
        string method,
        string query,
        string words
    )
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => new KeyringResponses());
        using var response = await SendAsync(agent, method, query);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(words, await response.Content.ReadAsStringAsync());
        Assert.Empty(agent.Requests);
    }

    [Fact]
    public async Task Errors_of_all_pools_and_their_members_are_joined_in_one_response()
    {
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            static _ => new KeyringResponses
            {
                Responses =
                [
                    new KeyringResponse { IsWan = true, Datacenter = "dc1" },
                    new KeyringResponse
                    {
                        Datacenter = "dc1",
                        Error = "1/2 nodes reported failure",
                        Messages = new SortedList<string, string> { ["n2"] = "no" },
                    },
                    new KeyringResponse { Datacenter = "dc2", Error = WellKnownErrors.NoDatacenterPath },
                ],
            }
        );
        using var response = await SendAsync(agent, "POST", "");

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        Assert.Equal(
            "3 errors occurred:\n\t* dc1 (LAN) error: 1/2 nodes reported failure\n\t* n2: no\n"
                + "\t* dc2 (LAN) error: No path to datacenter\n\n",
            await response.Content.ReadAsStringAsync()
        );
    }

    private static async Task<HttpResponseMessage> SendAsync(ScriptedAgent agent, string method, string query)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), "/v1/operator/keyring" + query)
        {
            Content = method == "GET" ? null : new StringContent($$"""{"Key": "{{Key}}"}"""),
        };
        return await agent.Client.SendAsync(request);
    }
}
