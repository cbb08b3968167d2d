using System.Net;
using System.Text;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Http.Tests.Intentions;

/// <summary>With <c>use_cache</c> off, so that every request reaches the scripted server.</summary>
public sealed class AuthorizeEndpointTests
{
    private const string NoCache = "http_config { use_cache = false }\n";

    [Theory]
    [InlineData("", "", """{"Authorized":true,"Reason":"Default behavior configured by ACLs"}""")]
    [InlineData(
        "default_intention_policy = \"deny\"",
        "",
        """{"Authorized":false,"Reason":"Default intention policy"}"""
    )]
    [InlineData("", "/ap/other", """{"Authorized":false,"Reason":"Mismatched partitions: \"other\" != \"default\""}""")]
    public async Task Connection_without_an_intention_gets_the_default(string config, string partition, string expected)
    {
        await using var agent = await ScriptedAgent.StartAsync(
            NoCache + config,
            static _ => new IndexedIntentionMatches
            {
                Matches =
                [
                    [],
                ],
            }
        );
        using var response = await AuthorizeAsync(agent, partition);
        Assert.Equal(expected, (await response.Content.ReadAsStringAsync()).Trim());
        Assert.False(response.Headers.Contains("X-Cache"));
    }

    /// <summary>Bug: the endpoint allowed the connection without verifying the required JWT.</summary>
    [Theory]
    [InlineData("""{"Providers":[{"Name":"sso"}]}""", false)]
    [InlineData("""{"Providers":[]}""", true)]
    [InlineData("null", true)]
    public async Task Intention_that_requires_a_JWT_denies_the_connection(string jwt, bool isAllowed)
    {
        var intention = GoJson.Decode<Intention>(
            Encoding.UTF8.GetBytes($$"""{"SourceName":"web","DestinationName":"db","Action":"allow","JWT":{{jwt}} }""")
        );
        await using var agent = await ScriptedAgent.StartAsync(
            NoCache,
            _ => new IndexedIntentionMatches
            {
                Matches =
                [
                    [intention],
                ],
            }
        );

        using var response = await AuthorizeAsync(agent, "");

        var decision = GoJson.Decode<ConnectAuthorizeResponse>(await response.Content.ReadAsByteArrayAsync());
        Assert.Equal(
            (isAllowed, !isAllowed),
            (decision.Authorized, decision.Reason.Contains("JWT", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Reply_without_a_match_list_is_not_treated_as_an_empty_list_of_intentions()
    {
        await using var agent = await ScriptedAgent.StartAsync(NoCache, static _ => new IndexedIntentionMatches());
        using var response = await AuthorizeAsync(agent, "");
        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
    }

    /// <summary>
    /// Bug: a client agent under servers of Consul 1.7 allowed every connection, because they match only names with a
    /// namespace.
    /// </summary>
    [Fact]
    public async Task Queries_about_intentions_name_the_namespace()
    {
        var requested = new List<string?>();
        await using var agent = await ScriptedAgent.StartAsync(
            NoCache,
            request =>
            {
                var query = (IntentionQueryRequest)request;
                requested.AddRange(
                    query.Check is { } ends ? [ends.SourceNS, ends.DestinationNS] : [query.Match?.Entries?[0].Namespace]
                );
                return query.Check is null ? new IndexedIntentionMatches() : new IntentionCheckResponse();
            }
        );

        using var authorized = await AuthorizeAsync(agent, "");
        using var matched = await agent.Client.GetAsync("/v1/connect/intentions/match?by=source&name=web");
        using var decided = await agent.Client.GetAsync("/v1/connect/intentions/check?source=web&destination=db");

        Assert.Equal(["default", "default", "default", "default"], requested);
    }

    private static async Task<HttpResponseMessage> AuthorizeAsync(ScriptedAgent agent, string partition)
    {
        using var body = new StringContent(
            $$"""{"Target":"db","ClientCertURI":"spiffe://a.consul{{partition}}/ns/default/dc/dc1/svc/web"}"""
        );
        return await agent.Client.PostAsync("/v1/agent/connect/authorize", body);
    }
}
