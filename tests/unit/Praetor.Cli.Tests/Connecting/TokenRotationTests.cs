using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.RestClient;
using Praetor.RestClient.Requests;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Cli.Tests.Connecting;

public sealed class TokenRotationTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    private static CancellationToken Stopping => TestContext.Current.CancellationToken;

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("new\n", null, "old new new", HttpStatusCode.OK)]
    [InlineData("wrong", null, "old wrong wrong", HttpStatusCode.Forbidden)]
    [InlineData("old", null, "old old", HttpStatusCode.Forbidden)]
    [InlineData("", null, "old old", HttpStatusCode.Forbidden)]
    [InlineData(null, null, "old old", HttpStatusCode.Forbidden)]
    [InlineData("new", "own", "own own", HttpStatusCode.Forbidden)]
    public async Task A_denied_request_is_repeated_only_if_its_token_was_rotated(
        string? content,
        string? requestToken,
        string sent,
        HttpStatusCode status
    )
    {
        await File.WriteAllTextAsync(_file, "old", Stopping);
        using var agent = new RotatedAgent();
        using var transport = new ApiTransport(new ClientSettings { Token = "fallback", TokenFile = _file }, agent);
        File.Delete(_file);
        if (content is not null)
        {
            await File.WriteAllTextAsync(_file, content, Stopping);
        }

        for (var count = 0; count < 2; count++)
        {
            var request = new ApiRequest(HttpMethod.Put, "/v1/session/renew/s") { Token = requestToken };
            Assert.Equal(status, (await transport.SendAsync(request, Stopping)).Status);
        }

        Assert.Equal(sent, string.Join(' ', agent.Tokens));
    }

    /// <summary>Bug: the command used the token of the environment instead.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData(" \r\n", true)]
    [InlineData("", false)]
    public async Task Empty_token_file_is_an_error(string content, bool isFlag)
    {
        await File.WriteAllTextAsync(_file, content, Stopping);
        var environment = new Dictionary<string, string>
        {
            ["CONSUL_HTTP_TOKEN"] = "management",
            ["CONSUL_HTTP_TOKEN_FILE"] = isFlag ? "" : _file,
        };

        var run = await CliRun.RunAsync(["kv", "delete", $"-token-file={(isFlag ? _file : "")}", "a"], [], environment);

        Assert.Empty(run.Agent.Surprises);
        Assert.Contains($"{_file} : the file is empty", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Command_that_creates_a_token_ignores_an_empty_token_file()
    {
        var run = await CliRun.RunAsync(
            ["acl", "bootstrap", "-token-file", _file],
            [new("PUT /v1/acl/bootstrap", HttpStatusCode.OK, "{}")]
        );

        Assert.Equal((0, ""), (run.Exit, run.Error));
    }

    [Fact]
    public async Task Reloading_a_hanging_token_file_times_out()
    {
        var clock = new TimerClock();
        using var responds = new ManualResetEventSlim();
        var reads = 0;
        var source = new TokenSource(() => reads++ > 0 && responds.Wait(Timeout.Infinite) ? "new" : "old", clock);

        var replacing = source.TryReplaceAsync("old", Stopping);
        clock.Advance(TimeSpan.FromSeconds(10));

        Assert.False(await replacing);
        responds.Set();
        Assert.True(await source.TryReplaceAsync("old", Stopping));
    }

    /// <summary>Records the token of each request, and accepts only the token <c>new</c>.</summary>
    private sealed class RotatedAgent : HttpMessageHandler
    {
        public List<string> Tokens { get; } = [];

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            Tokens.Add(request.Headers.GetValues("X-Consul-Token").Single());
            return Task.FromResult(
                new HttpResponseMessage(Tokens[^1] == "new" ? HttpStatusCode.OK : HttpStatusCode.Forbidden)
            );
        }
    }
}
