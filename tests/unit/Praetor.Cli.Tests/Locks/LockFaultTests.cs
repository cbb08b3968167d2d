using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.RestClient;
using Praetor.RestClient.Locks;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Cli.Tests.Locks;

public sealed class LockFaultTests
{
    private const string HeldByOther = """[{"Key":"job/.lock","Flags":3304740253564472344,"Session":"other"}]""";

    private readonly TimerClock _clock = new();

    [Theory]
    [InlineData(1, HttpStatusCode.TooManyRequests)]
    [InlineData(2, null)]
    public async Task Status_429_fails_a_contender_only_on_its_first_read(int rejectedRead, HttpStatusCode? expected)
    {
        var reads = 0;
        using var agent = new FaultyAgent(request =>
        {
            if (request.Method != HttpMethod.Get || ++reads > rejectedRead)
            {
                return null;
            }

            return reads == rejectedRead ? (HttpStatusCode.TooManyRequests, "") : (HttpStatusCode.OK, HeldByOther);
        });
        using var client = new ApiClient(new ClientSettings(), agent);
        await using var contender = new ExclusiveLock(client, "job/.lock", new LockSettings(), _clock);

        var failure = await Record.ExceptionAsync(() =>
            contender.AcquireAsync(CancellationToken.None, TestContext.Current.CancellationToken)
        );

        Assert.Equal(expected, ((ApiException?)failure)?.Status);
        Assert.Equal(expected is null, failure is null);
    }

    [Fact]
    public async Task A_contender_whose_session_has_expired_takes_no_semaphore_slot()
    {
        // The agent lists no entries, because the contender's entry was deleted with its session.
        using var agent = new FaultyAgent(static _ => null);

        var run = await CliRun.RunAsync(["lock", "-n=2", "-verbose", "job", "true"], network: agent, clock: _clock);

        Assert.DoesNotContain("Starting handler", run.Output, StringComparison.Ordinal);
        Assert.StartsWith("Lock acquisition failed: The session expired", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Renewals_continue_after_a_connect_timeout()
    {
        var renewals = 0;
        var renewed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var agent = new FaultyAgent(request =>
        {
            if (request.RequestUri?.AbsolutePath == "/v1/session/renew/s")
            {
                if (++renewals == 1)
                {
                    throw new TaskCanceledException("The connection timed out.", new TimeoutException());
                }

                renewed.TrySetResult();
            }

            return null;
        });
        using var client = new ApiClient(new ClientSettings(), agent);
        await using var held = new ExclusiveLock(client, "job/.lock", new LockSettings(), _clock);
        await held.AcquireAsync(CancellationToken.None, TestContext.Current.CancellationToken);

        await HangingAgentTests.AdvanceUntilAsync(renewed.Task, _clock);
    }

    /// <summary>Bug: each retry was a blocking query, so no success came between errors that were minutes apart.</summary>
    [Fact]
    public async Task Only_consecutive_errors_lose_a_lock()
    {
        const string Held = """[{"Key":"job/.lock","Session":"s","Flags":3304740253564472344}]""";
        var (isAcquired, errors) = (false, 0);
        using var agent = new FaultyAgent(request =>
        {
            if (!isAcquired || request.Method != HttpMethod.Get)
            {
                return null;
            }

            var isBlocking = request.RequestUri?.Query.Contains("index=", StringComparison.Ordinal) == true;
            return isBlocking || errors >= 10
                ? (HttpStatusCode.InternalServerError, $"error {++errors}")
                : (HttpStatusCode.OK, Held);
        });
        using var client = new ApiClient(new ClientSettings(), agent);
        var settings = new LockSettings { MonitorRetries = 3, SessionTtl = TimeSpan.FromHours(24) };
        await using var held = new ExclusiveLock(client, "job/.lock", settings, _clock);
        await held.AcquireAsync(CancellationToken.None, TestContext.Current.CancellationToken);
        isAcquired = true;

        var lost = held.WaitUntilLostAsync(TestContext.Current.CancellationToken);
        await HangingAgentTests.AdvanceUntilAsync(lost, _clock);

        Assert.Contains("error 13", await lost, StringComparison.Ordinal);
    }

    /// <summary>Bug: the agent redirected such a path, and the command failed with status 301.</summary>
    [Theory]
    [InlineData("locks//job")]
    [InlineData("./locks/old/../job/")]
    public async Task Prefix_is_cleaned(string prefix)
    {
        using var agent = new FaultyAgent(static _ => (HttpStatusCode.Forbidden, "denied"));

        var run = await CliRun.RunAsync(["lock", "-verbose", prefix, "true"], network: agent, clock: _clock);

        Assert.StartsWith("Setting up lock at path: locks/job/.lock\n", run.Output, StringComparison.Ordinal);
    }

    /// <summary>Bug: while the token file hung, the command ignored SIGINT and SIGTERM.</summary>
    [Fact]
    public async Task Signals_are_not_caught_before_the_token_file_has_been_read()
    {
        var isCaught = false;

        var run = await CliRun.RunAsync(
            ["lock", "-token-file=missing", "job", "true"],
            onSignalsCaught: () => isCaught = true
        );

        Assert.Contains("Error loading token file", run.Error, StringComparison.Ordinal);
        Assert.False(isCaught);
    }

    /// <summary>Responds like an agent with an empty KV store, unless the function returns another response.</summary>
    private sealed class FaultyAgent(Func<HttpRequestMessage, (HttpStatusCode, string)?> fault) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var (status, body) =
                fault(request)
                ?? request switch
                {
                    { Method.Method: "GET" } => (HttpStatusCode.NotFound, ""),
                    { RequestUri.AbsolutePath: "/v1/session/create" } => (HttpStatusCode.OK, """{"ID":"s"}"""),
                    _ => (HttpStatusCode.OK, "true"),
                };
            return Task.FromResult(
                new HttpResponseMessage(status)
                {
                    Content = new StringContent(body),
                    Headers = { { "X-Consul-Index", "1" } },
                }
            );
        }
    }
}
