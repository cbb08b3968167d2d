using System.Net;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.PreparedQueries;

public sealed class PreparedQueryEndpointsTests
{
    [Theory]
    [InlineData(null, "127.0.0.1")]
    [InlineData("10.1.2.3, 10.0.0.1", "10.1.2.3")]
    [InlineData("::1", "::1")]
    [InlineData("unknown", "127.0.0.1")]
    public async Task Execute_request_carries_the_address_of_the_client(string? forwarded, string address)
    {
        await using var agent = await StartAsync();
        using var request = new HttpRequestMessage(
            HttpMethod.Get,
            "/v1/query/a/b/execute?near=_ip&limit=3&connect=true"
        );
        if (forwarded is not null)
        {
            request.Headers.Add("X-Forwarded-For", forwarded);
        }

        using var response = await agent.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var requested = Assert.IsType<PreparedQueryExecuteRequest>(Assert.Single(agent.Requests));
        Assert.Equal(("a/b", 3, true), (requested.QueryIDOrName, requested.Limit, requested.Connect));
        Assert.Equal(
            new QuerySource
            {
                Datacenter = "dc1",
                Node = "_ip",
                IP = address,
            },
            requested.Source
        );
        Assert.Equal(new QuerySource { Datacenter = "dc1", Node = "alpha" }, requested.Agent);
    }

    [Theory]
    [InlineData(
        "limit=1.5",
        HttpStatusCode.InternalServerError,
        "Bad limit: strconv.Atoi: parsing \"1.5\": invalid syntax"
    )]
    [InlineData(
        "connect=maybe",
        HttpStatusCode.BadRequest,
        "Error parsing 'connect' value: strconv.ParseBool: parsing \"maybe\": invalid syntax"
    )]
    public async Task A_parameter_of_another_type_is_rejected(string parameter, HttpStatusCode status, string words)
    {
        await using var agent = await StartAsync();
        using var response = await agent.Client.GetAsync($"/v1/query/a/execute?{parameter}");

        Assert.Equal((status, words), (response.StatusCode, await response.Content.ReadAsStringAsync()));
        Assert.Empty(agent.Requests);
    }

    [Theory]
    [InlineData("/v1/query/x", "GET,PUT,DELETE")]
    [InlineData("/v1/query/x/execute", "GET")]
    [InlineData("/v1/query/x/explain", "GET")]
    public async Task Each_path_names_the_methods_that_it_takes(string path, string methods)
    {
        await using var agent = await StartAsync();
        using var rejected = await agent.Client.PostAsync(path, null);
        using var options = await agent.Client.SendAsync(new HttpRequestMessage(HttpMethod.Options, path));

        Assert.Equal(HttpStatusCode.MethodNotAllowed, rejected.StatusCode);
        Assert.Equal(methods, string.Join(',', rejected.Content.Headers.Allow));
        Assert.Equal(HttpStatusCode.OK, options.StatusCode);
        Assert.Equal("OPTIONS," + methods, string.Join(',', options.Content.Headers.Allow));
    }

    private static Task<ScriptedAgent> StartAsync() =>
        ScriptedAgent.StartAsync("", static _ => PreparedQueryExecuteResponse.Empty);
}
