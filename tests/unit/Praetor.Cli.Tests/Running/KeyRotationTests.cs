using System.Net;
using System.Text.Json;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>
/// Bug: two overlapping runs of <c>keyring -rotate</c> removed each other's new keys, which split the gossip pool.
/// </summary>
public sealed class KeyRotationTests
{
    // These sort before and after every key in base64.
    private const string Lowest = "!";
    private const string Highest = "~";

    [Fact]
    public async Task Rotation_leaves_one_new_key_without_waiting()
    {
        using var pool = new Pool("old");

        var run = await RotateAsync(pool);

        Assert.Equal((0, "GET POST GET PUT DELETE"), (run.Exit, string.Join(' ', pool.Requests)));
        Assert.NotEqual("old", Assert.Single(pool.Keys));
    }

    [Fact]
    public async Task Old_key_stays_if_a_member_does_not_confirm_the_new_primary_key()
    {
        using var pool = new Pool("old") { FailingMethod = "PUT" };

        var run = await RotateAsync(pool);

        Assert.Equal((1, "old"), (run.Exit, pool.Keys[0]));
        Assert.DoesNotContain("DELETE", pool.Requests);
    }

    [Theory]
    [InlineData("old", "new")]
    [InlineData("new", "old")]
    public async Task Interrupted_rotation_is_finished_with_a_fresh_key(params string[] keys)
    {
        using var pool = new Pool(keys);

        var run = await RotateAsync(pool);

        Assert.Equal(0, run.Exit);
        Assert.DoesNotContain(Assert.Single(pool.Keys), keys);
    }

    [Theory]
    [InlineData("new", "old")]
    [InlineData("old")]
    public async Task Nothing_is_changed_if_a_slow_rotation_makes_progress(params string[] later)
    {
        using var pool = new Pool("old", "new");
        pool.BeforeRequest[10] = () => pool.Keys = [.. later];

        var run = await RotateAsync(pool);

        Assert.StartsWith("Another key rotation is running", run.Error, StringComparison.Ordinal);
        Assert.Equal((1, "GET"), (run.Exit, string.Join(' ', pool.Requests.Distinct(StringComparer.Ordinal))));
    }

    [Theory]
    [InlineData(Lowest, false)]
    [InlineData(Highest, false)]
    [InlineData(Highest, true)]
    public async Task Command_withdraws_its_key_unused_while_a_rival_key_stays(string rival, bool isPrimary)
    {
        using var pool = new Pool("old");
        pool.BeforeRequest[1] = () => pool.Keys.Insert(isPrimary ? 0 : 1, rival);

        var run = await RotateAsync(pool);

        Assert.Equal(1, run.Exit);
        Assert.Equal(isPrimary ? [rival, "old"] : ["old", rival], pool.Keys);
        Assert.DoesNotContain("PUT", pool.Requests);
    }

    [Theory]
    [InlineData(Highest, 0)]
    [InlineData(Lowest, 1)]
    public async Task Only_the_command_with_the_lower_key_waits_for_its_rival_to_withdraw(string rival, int exit)
    {
        using var pool = new Pool("old");
        pool.BeforeRequest[1] = () => pool.Keys.Add(rival);
        pool.BeforeRequest[3] = () => pool.Keys.Remove(rival);

        var run = await RotateAsync(pool);

        Assert.Equal((exit, exit == 1), (run.Exit, Assert.Single(pool.Keys) == "old"));
    }

    private static Task<CliRun> RotateAsync(Pool pool) =>
        CliRun.RunAsync(["keyring", "-rotate"], network: pool, clock: new ClockWithoutDelays());

    /// <summary>A gossip pool with one member, whose first key is its primary key.</summary>
    private sealed class Pool(params string[] keys) : HttpMessageHandler
    {
        public List<string> Keys { get; set; } = [.. keys];

        public List<string> Requests { get; } = [];

        /// <summary>The steps of another command, by the number of requests that precede them.</summary>
        public Dictionary<int, Action> BeforeRequest { get; } = [];

        public string FailingMethod { get; init; } = "";

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            BeforeRequest.GetValueOrDefault(Requests.Count)?.Invoke();
            var method = request.Method.Method;
            Requests.Add(method);
            if (method == FailingMethod)
            {
                return new(HttpStatusCode.InternalServerError);
            }

            if (request.Content is null)
            {
                var installed = string.Join(',', Keys.Select(static it => $"\"{it}\":1"));
                var json = $$"""[{"Keys":{ {{installed}} },"PrimaryKeys":{"{{Keys[0]}}":1} }]""";
                return new() { Content = new StringContent(json) };
            }

            using var body = JsonDocument.Parse(await request.Content.ReadAsStringAsync(cancellationToken));
            var key = body.RootElement.GetProperty("Key").ToString();
            Keys.Remove(key);
            if (method != "DELETE")
            {
                Keys.Insert(method == "PUT" ? 0 : Keys.Count, key);
            }

            return new();
        }
    }
}
