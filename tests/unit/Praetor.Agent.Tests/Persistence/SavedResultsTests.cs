using Praetor.Agent.Checks;
using Praetor.Agent.Tests.Registration;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Persistence;

/// <summary>Bug: a restart of the agent made each check critical for up to its interval.</summary>
public sealed class SavedResultsTests
{
    private static readonly ServiceDefinition Web = new()
    {
        Name = "web",
        Check = new CheckType
        {
            Tcp = "h:1",
            Interval = GoDuration.FromSeconds(600),
            FailuresBeforeCritical = 2,
        },
    };

    private readonly MemoryDisk _disk = new();

    public SavedResultsTests()
    {
        var agent = new RegistrarWorld(_disk);
        agent.Live(
            async registrar =>
            {
                await RunChecksAsync(agent, seconds: 6);
                registrar.SaveResults();
            },
            Web
        );
    }

    [Fact]
    public void Result_survives_one_restart()
    {
        // The first start fails before its checks run, for example because a port is in use.
        Assert.Equal((HealthStatus.Passing, "ok"), Start(new RegistrarWorld(_disk), Web));
        var agent = new RegistrarWorld(_disk);
        agent.Live(
            static registrar =>
            {
                registrar.DeleteSavedResults();
                return Task.CompletedTask;
            },
            Web
        );
        Assert.Equal((HealthStatus.Passing, "ok"), ReadResult(agent));

        // That agent has saved nothing, as after a crash.
        Assert.Equal((HealthStatus.Critical, ""), Start(new RegistrarWorld(_disk), Web));
    }

    [Fact]
    public void Result_is_ignored_after_a_reboot() =>
        Assert.Equal((HealthStatus.Critical, ""), Start(new RegistrarWorld(_disk, bootId: "second"), Web));

    [Fact]
    public void Result_is_ignored_after_a_minute()
    {
        var agent = new RegistrarWorld(_disk);
        agent.Live(async registrar =>
        {
            await agent.WaitAsync(TimeSpan.FromSeconds(6 + 60));
            await registrar.RegisterServiceAsync(Web, "", false, CancellationToken.None);
        });

        Assert.Equal((HealthStatus.Critical, ""), ReadResult(agent));
    }

    [Fact]
    public void Result_of_a_probe_is_no_report_for_a_TTL_check()
    {
        var redefined = Web with { Check = new CheckType { Ttl = GoDuration.FromSeconds(600) } };

        Assert.Equal((HealthStatus.Critical, ""), Start(new RegistrarWorld(_disk), redefined));
    }

    [Theory]
    [InlineData(6, 1, HealthStatus.Passing)]
    [InlineData(606, 2, HealthStatus.Critical)]
    public void First_probe_after_a_restart_runs_early_and_obeys_the_failure_threshold(
        int seconds,
        int runs,
        string status
    )
    {
        var agent = new RegistrarWorld(_disk);
        agent.Tcp.Find = static _ => new ProbeResult(HealthStatus.Critical, "refused");

        agent.Live(_ => RunChecksAsync(agent, seconds), Web);

        Assert.Equal((runs, status), (agent.Tcp.Runs, ReadResult(agent).Status));
    }

    private static async Task RunChecksAsync(RegistrarWorld agent, int seconds)
    {
        using var stopping = new CancellationTokenSource();
        var running = agent.Runner.RunAsync(stopping.Token);
        await agent.WaitAsync(TimeSpan.FromSeconds(seconds));
        stopping.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private static (string Status, string Output) Start(RegistrarWorld agent, ServiceDefinition service)
    {
        agent.Live(static _ => Task.CompletedTask, service);
        return ReadResult(agent);
    }

    private static (string Status, string Output) ReadResult(RegistrarWorld agent)
    {
        var check = Assert.Single(agent.Local.View.LiveChecks).Check;
        return (check.Status, check.Output);
    }
}
