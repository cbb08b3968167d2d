using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.RestClient;
using Praetor.RestClient.Locks;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Cli.Tests.Locks;

public sealed class HangingAgentTests
{
    /// <summary>Bug: the command ran on after its session had ended, beside that of the next holder.</summary>
    [Fact]
    public async Task A_lock_is_lost_when_its_agent_confirms_no_renewal()
    {
        var clock = new TimerClock();
        using var agent = new HangingAgent();
        var running = CliRun.RunAsync(["lock", "-verbose", "job", "exec sleep 60"], network: agent, clock: clock);
        await AdvanceUntilAsync(running, clock);

        var run = await running;
        Assert.Contains("Lock lost, killing child", run.Output, StringComparison.Ordinal);
        Assert.Matches("^Lock lost: the agent has not confirmed a renewal.*\nLock release failed", run.Error);
        Assert.Equal(1, run.Exit);
    }

    /// <summary>Bug: neither the timeout nor a signal ended the wait for the response to the acquiring write.</summary>
    [Fact]
    public async Task An_acquiring_write_that_hangs_times_out()
    {
        var clock = new TimerClock();
        using var agent = new HangingAgent { GivesLock = false };
        var running = CliRun.RunAsync(
            ["lock", "-timeout=200ms", "-monitor-retry=3600", "job", "true"],
            network: agent,
            clock: clock
        );
        await AdvanceUntilAsync(running, clock);

        var run = await running;
        Assert.Equal((1, "Shutdown triggered or timeout during lock acquisition\n"), (run.Exit, run.Error));
    }

    [Fact]
    public async Task Lock_acquisition_fails_if_the_agent_hangs_for_longer_than_the_session_TTL()
    {
        var clock = new TimerClock();
        using var agent = new HangingAgent { GivesLock = false };
        var running = CliRun.RunAsync(["lock", "job", "true"], network: agent, clock: clock);
        await AdvanceUntilAsync(running, clock);

        var run = await running;
        Assert.StartsWith(
            "Lock acquisition failed: The session could not be renewed",
            run.Error,
            StringComparison.Ordinal
        );
        Assert.Equal(1, run.Exit);
    }

    /// <summary>
    /// Bug: a process that stopped waited for the session's whole TTL, and for ever during an acquiring write.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_stop_does_not_wait_for_the_TTL_of_the_session(bool givesLock)
    {
        var clock = new TimerClock();
        using var agent = new HangingAgent { GivesLock = givesLock };
        using var client = new ApiClient(new ClientSettings(), agent);
        using var stopping = new CancellationTokenSource();
        var held = new ExclusiveLock(client, "job", new LockSettings { SessionTtl = TimeSpan.FromDays(1) }, clock);
        var acquiring = held.AcquireAsync(CancellationToken.None, stopping.Token);
        await agent.Hanging.Task.WaitAsync(TestContext.Current.CancellationToken);

        await stopping.CancelAsync();

        await AdvanceUntilAsync(acquiring, clock);
        await AdvanceUntilAsync(held.DisposeAsync().AsTask(), clock);
    }

    internal static async Task AdvanceUntilAsync(Task running, TimerClock clock)
    {
        while (!running.IsCompleted)
        {
            await Task.Delay(10, TestContext.Current.CancellationToken);
            clock.Advance(TimeSpan.FromSeconds(1));
            Assert.True(clock.GetElapsedTime(0) < TimeSpan.FromHours(1), "The command has not ended");
        }
    }

    /// <summary>Gives a session and a free lock, and then stops responding.</summary>
    private sealed class HangingAgent : HttpMessageHandler
    {
        public TaskCompletionSource Hanging { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>False if the acquiring write hangs too.</summary>
        public bool GivesLock { get; init; } = true;

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (Hanging.Task.IsCompleted)
            {
                await Task.Delay(Timeout.Infinite, cancellationToken);
            }

            var acquires = $"{request.RequestUri}".Contains("acquire=", StringComparison.Ordinal);
            if (acquires)
            {
                Hanging.TrySetResult();
                await Task.Delay(GivesLock ? 0 : Timeout.Infinite, cancellationToken);
            }

            return new HttpResponseMessage(
                request.Method == HttpMethod.Get ? HttpStatusCode.NotFound : HttpStatusCode.OK
            )
            {
                Content = new StringContent(acquires ? "true" : """{"ID":"s"}"""),
                Headers = { { "X-Consul-Index", "1" } },
            };
        }
    }
}
