using System.Net;
using System.Text.Json.Nodes;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Drains;

/// <summary>Runs <c>drain</c> against an agent whose behaviour depends on a clock that only the command's pauses advance.</summary>
public sealed class DrainCommandTests : IDisposable
{
    private const string MustWait = "rpc error making call: The drain must wait, because web has 0";
    private const string TooFew = "rpc error making call: Each service must keep 1 healthy, but web has 0";

    private readonly OneInstanceAgent _agent = new();

    [Fact]
    public async Task Drain_waits_for_its_turn_then_for_the_clients_and_then_for_a_long_request()
    {
        _agent.Reject = static seconds => seconds < 20 ? MustWait : null;
        _agent.CountOpen = static seconds => seconds < 60 ? 1 : 0;

        var run = await RunAsync("-service", "web");

        Assert.Equal((0, 60), (run.Exit, _agent.Seconds));
        Assert.Equal(
            """
            The drain must wait, because web has 0.
            The instance web has left service discovery. Waiting 10s for its clients to notice.
            Waiting for open requests and connections: 1
            The instance web is drained, and can be stopped.

            """,
            run.Output
        );
    }

    /// <summary>Bug: when all nodes ran the line for an agent's upgrade, the last one failed and advised -except.</summary>
    [Theory]
    [InlineData(MustWait)]
    [InlineData(null)]
    public async Task Drain_waits_for_instances_that_leave_the_catalog_after_it_has_begun(string? first)
    {
        _agent.Reject = seconds =>
            seconds < 4 ? first
            : seconds < 60 ? TooFew
            : null;

        var run = await RunAsync();

        Assert.Equal((0, 70), (run.Exit, _agent.Seconds));
        Assert.Contains("too few other instances are in the catalog", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task End_names_the_other_kind_of_drain_and_says_why_it_waits()
    {
        _agent.SyncedFrom = 20;

        var run = await RunAsync("-end", "-service=web");

        Assert.Equal("Waiting for the agent to write its state to the catalog.\n", run.Output);
        Assert.Contains("omit -service", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wait_begins_only_when_the_catalog_has_the_sidecar_too()
    {
        _agent.SyncedFrom = 7;

        Assert.Equal((0, 17), ((await RunAsync()).Exit, _agent.Seconds));
    }

    [Theory]
    [InlineData(0, 1, "with open requests or connections: 1")]
    [InlineData(296, 0, "before the end of -wait")]
    public async Task Timeout_of_an_admitted_drain_is_exit_code_2(int admittedAt, int open, string error)
    {
        _agent.Reject = seconds => seconds < admittedAt ? MustWait : null;
        _agent.CountOpen = _ => open;

        var run = await RunAsync();

        Assert.Equal((2, 300), (run.Exit, _agent.Seconds));
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.StartsWith("drain:", _agent.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Instance_returns_to_service_if_the_other_one_dies_during_the_wait()
    {
        _agent.Reject = static seconds => seconds > 3 ? MustWait : null;

        var run = await RunAsync();

        Assert.Equal((1, "", 10), (run.Exit, _agent.Reason, _agent.EndedAt));
    }

    [Theory]
    [InlineData("The command has an unknown action", "needs Praetor 1.1")]
    [InlineData("rpc: can't find service Praetor.SubmitAgentCommand", "needs Praetor 1.1")]
    [InlineData("leadership lost", "leadership lost")]
    [InlineData(TooFew, "could not be drained: Each service must keep")]
    public async Task Error_fails_at_once_and_undoes_a_maintenance_mode_that_has_started(string error, string shown)
    {
        _agent.Reject = _ => error;
        _agent.AppliesRejected = true;

        var run = await RunAsync();

        Assert.Equal((1, "", 0), (run.Exit, _agent.Reason, _agent.EndedAt));
        Assert.Contains(shown, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("drain: earlier", 0, "")]
    [InlineData("drain: earlier", 999, "drain: earlier")]
    [InlineData("new disk", 0, "new disk")]
    public async Task Rejection_ends_an_earlier_maintenance_mode_only_if_it_is_a_drain_of_a_working_instance(
        string reason,
        int passesFrom,
        string remaining
    )
    {
        (_agent.Reason, _agent.PassesFrom) = (reason, passesFrom);
        _agent.Reject = static _ => MustWait;

        Assert.Equal((1, remaining), ((await RunAsync()).Exit, _agent.Reason));
    }

    [Fact]
    public async Task Either_command_can_run_twice()
    {
        Assert.Equal((0, 0), ((await RunAsync()).Exit, (await RunAsync()).Exit));
        _agent.PassesFrom = 30;
        _agent.SyncedFrom = 35;

        Assert.Equal((0, 30, 35), ((await RunAsync("-end")).Exit, _agent.EndedAt, _agent.Seconds));

        var again = await RunAsync("-end");
        Assert.Equal(
            (0, "Nothing to do: the node is not drained. To end the drain of an instance, pass -service.\n"),
            (again.Exit, again.Error)
        );
    }

    [Theory]
    [InlineData("drain: earlier", "service:web: connection refused")]
    [InlineData("new disk", "The reason is: new disk")]
    public async Task End_leaves_a_failing_instance_and_the_maintenance_of_an_operator_alone(
        string reason,
        string error
    )
    {
        (_agent.Reason, _agent.PassesFrom) = (reason, 999);

        var run = await RunAsync("-end");

        Assert.Equal((1, reason), (run.Exit, _agent.Reason));
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web", "takes no arguments")]
    [InlineData("-service=", "cannot be empty")]
    [InlineData("-keep=0", "praetor maint")]
    [InlineData("-wait=5s", "at least 6s")]
    [InlineData("-timeout=10s", "longer than -wait")]
    [InlineData("-end -keep=2", "cannot be used with -end")]
    public async Task Bad_flags_are_rejected_before_any_request(string flags, string error)
    {
        var run = await CliRun.RunAsync(["drain", .. flags.Split(' ')]);

        Assert.Equal(1, run.Exit);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    [Theory]
    [InlineData(HttpStatusCode.NotFound, "", "runs Praetor 1.0 or Consul")]
    [InlineData(HttpStatusCode.OK, """{"SidecarLacksAlias": true}""", "has no alias check")]
    public async Task Drain_that_cannot_work_changes_nothing(HttpStatusCode status, string body, string error)
    {
        var run = await CliRun.RunAsync(
            ["drain", "-service=web"],
            [new("GET /v1/praetor/drain?service=web", status, body)]
        );

        Assert.Equal(1, run.Exit);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    public void Dispose() => _agent.Dispose();

    private Task<CliRun> RunAsync(params string[] flags) =>
        CliRun.RunAsync(["drain", .. flags], network: _agent, clock: _agent.Clock);

    /// <summary>A pause passes at once. The timeouts of requests, which are longer, never expire.</summary>
    private sealed class SkippingClock : TimeProvider
    {
        public TimeSpan Elapsed { get; private set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Elapsed.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var isPause = dueTime < TimeSpan.FromSeconds(5);
            Elapsed += isPause ? dueTime : TimeSpan.Zero;
            return base.CreateTimer(callback, state, isPause ? TimeSpan.Zero : Timeout.InfiniteTimeSpan, period);
        }
    }

    private sealed class OneInstanceAgent : HttpMessageHandler
    {
        public SkippingClock Clock { get; } = new();

        public int Seconds => (int)Clock.Elapsed.TotalSeconds;

        public string Reason { get; set; } = "";

        public int? EndedAt { get; private set; }

        public int PassesFrom { get; set; }

        public int SyncedFrom { get; set; }

        /// <summary>The leader's error at a second; null if it admits the drain.</summary>
        public Func<int, string?> Reject { get; set; } = static _ => null;

        public bool AppliesRejected { get; set; }

        public Func<int, int> CountOpen { get; set; } = static _ => 0;

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            switch (request.RequestUri?.AbsolutePath)
            {
                case "/v1/praetor/drain":
                    var state = new JsonObject
                    {
                        [nameof(Reason)] = Reason,
                        ["Synced"] = Seconds >= SyncedFrom,
                        ["OpenRequests"] = CountOpen(Seconds),
                    };
                    return Respond(state.ToJsonString());
                case "/v1/praetor/drain/checks":
                    return Respond(
                        Seconds >= PassesFrom
                            ? "[]"
                            : """[{"CheckID": "service:web", "Output": "connection refused"}]"""
                    );
                case "/v1/praetor/agent-command" when request.Content is { } content:
                    var error = Reject(Seconds);
                    if (Reason.Length == 0 && (error is null || AppliesRejected))
                    {
                        Reason =
                            $"{JsonNode.Parse(await content.ReadAsStringAsync(cancellationToken))?[nameof(Reason)]}";
                    }

                    return error is null ? Respond("true") : Respond(error, HttpStatusCode.InternalServerError);
                default:
                    Assert.Equal("?enable=false", request.RequestUri?.Query);
                    (Reason, EndedAt) = ("", Seconds);
                    return Respond("");
            }
        }

        private static HttpResponseMessage Respond(string body, HttpStatusCode status = HttpStatusCode.OK) =>
            new(status) { Content = new StringContent(body) };
    }
}
