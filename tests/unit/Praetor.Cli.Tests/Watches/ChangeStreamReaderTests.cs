using System.Net;
using System.Text;
using Praetor.RestClient;
using Praetor.RestClient.ChangeStreams;
using Xunit;

namespace Praetor.Cli.Tests.Watches;

public sealed class ChangeStreamReaderTests
{
    private const string Synced = "event: synced\ndata: {}\nid: 1-a\n\n";

    [Theory]
    [InlineData("")]
    [InlineData("event: change\ndata: {}\nid: 2-a\n")]
    [InlineData("event: change\ndata: {\nid: 2-a\n\n")]
    [InlineData("event: error\ndata: {\"Code\":\"not-ready\"}\n\n")]
    public async Task Reader_resumes_after_the_last_complete_event(string ending)
    {
        using var agent = new ScriptedAgent(
            "text/event-stream",
            Synced + ending,
            "event: change\ndata: {}\nid: 2-a\n\n"
        );

        Assert.Equal(["synced", "change"], await FollowAsync(agent));
        Assert.Equal(["?prefix=", "?cursor=1-a&prefix=", "?cursor=2-a&prefix="], agent.Queries);
    }

    [Fact]
    public async Task Response_of_another_type_is_not_read_or_retried()
    {
        using var agent = new ScriptedAgent("text/html", Synced);

        Assert.Empty(await FollowAsync(agent));
        Assert.Single(agent.Queries);
    }

    private static async Task<List<string>> FollowAsync(ScriptedAgent agent)
    {
        using var client = new ApiClient(new ClientSettings(), agent);
        var reader = new ChangeStreamReader(client.Transport, [("prefix", "")], TimeProvider.System);
        var types = new List<string>();
        await Assert.ThrowsAsync<ApiException>(() =>
            reader.FollowAsync((type, _) => types.Add(type), static it => it.Status is null, CancellationToken.None)
        );
        return types;
    }

    /// <summary>Responds with one body for each request, and then denies the token.</summary>
    private sealed class ScriptedAgent(string contentType, params string[] bodies) : HttpMessageHandler
    {
        public List<string?> Queries { get; } = [];

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = bodies.ElementAtOrDefault(Queries.Count);
            Queries.Add(request.RequestUri?.Query);
            return Task.FromResult(
                new HttpResponseMessage(body is null ? HttpStatusCode.Forbidden : HttpStatusCode.OK)
                {
                    Content = new StringContent(body ?? "", Encoding.UTF8, contentType),
                }
            );
        }
    }
}
