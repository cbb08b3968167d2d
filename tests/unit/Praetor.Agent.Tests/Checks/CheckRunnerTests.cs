using Microsoft.Extensions.Logging;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

public sealed class CheckRunnerTests : IDisposable
{
    private static readonly CheckType EachSecond = new() { Tcp = "h:1", Interval = GoDuration.FromSeconds(1) };

    private static readonly CheckSettings Settings = new()
    {
        UpdateInterval = TimeSpan.Zero,
        OutputMax = 4096,
        DiscardOutput = false,
        RemovalMin = TimeSpan.FromMinutes(1),
        ReapInterval = TimeSpan.FromSeconds(30),
    };

    private readonly SimWorld _world = new(seed: 3);
    private readonly LocalState _local = new();
    private readonly LogRecorder _log = new();
    private readonly ScriptedProbe _probe;
    private readonly CheckRunner _runner;

    public CheckRunnerTests()
    {
        _probe = new ScriptedProbe(_world);
        _runner = new CheckRunner(_local, [_probe], Settings, _world, new Random(3), _log.CreateLogger<CheckRunner>());
    }

    [Fact]
    public void Check_takes_the_status_and_output_of_its_probe()
    {
        Run(async () =>
        {
            Start("c", EachSecond);
            await Task.Delay(TimeSpan.FromSeconds(1.5), _world);
            Assert.Equal((HealthStatus.Passing, "ok"), ReadState("c"));

            _probe.Find = static _ => new ProbeResult(HealthStatus.Critical, "no");
            await Task.Delay(TimeSpan.FromSeconds(1.5), _world);
            Assert.Equal((HealthStatus.Critical, "no"), ReadState("c"));
        });
    }

    /// <summary>Bug: the output of a check that failed from its start reached the catalog after minutes.</summary>
    [Fact]
    public void The_first_result_is_sent_at_once_and_later_outputs_wait()
    {
        _runner.Configure(Settings with { UpdateInterval = TimeSpan.FromMinutes(5) });
        Start("c", new CheckType { Ttl = GoDuration.FromSeconds(60) });

        Assert.Equal((false, true), (StaysInSyncAfter("refused"), StaysInSyncAfter("refused again")));

        bool StaysInSyncAfter(string output)
        {
            _local.Change(static view => view.MarkSynced(view.Checks["c"]));
            _runner.TryReport("c", HealthStatus.Critical, output);
            return _local.View.Checks["c"].IsInSync;
        }
    }

    /// <summary>Bug: the log had the same line for a failure as for a recovery.</summary>
    [Fact]
    public void A_first_failure_and_each_change_of_status_are_logged_without_the_secrets_of_URLs()
    {
        Start("c", new CheckType { Ttl = GoDuration.FromSeconds(60) });
        _runner.TryReport("c", HealthStatus.Critical, "HTTP GET http://me:secret@h/health?key=secret: 503\n");
        _runner.TryReport("c", HealthStatus.Critical, "again");
        _runner.TryReport("c", HealthStatus.Warning, "slow");
        _runner.TryReport("c", HealthStatus.Passing, "ok");
        _runner.TryReport("c", HealthStatus.Passing, "fine");
        _runner.Publish("c", registration: 99, HealthStatus.Critical, "of another registration", _runner.Now);

        Assert.Equal(
            [
                (LogLevel.Warning, "Check is now critical: check=c output=HTTP GET http://h/health 503"),
                (LogLevel.Warning, "Check is now warning: check=c output=slow"),
                (LogLevel.Information, "Check is now passing: check=c"),
            ],
            _log.Lines.Select(static line => (line.Level, line.Text))
        );
    }

    [Fact]
    public void A_probe_that_throws_makes_its_own_check_critical_and_stops_no_other()
    {
        Run(async () =>
        {
            _probe.Find = static request =>
                request.Type.Tcp == "h:2"
                    ? throw new InvalidOperationException("broken")
                    : new ProbeResult(HealthStatus.Passing, "ok");
            Start("good", EachSecond);
            Start("bad", EachSecond with { Tcp = "h:2" });
            await Task.Delay(TimeSpan.FromSeconds(3), _world);
            Assert.Equal((HealthStatus.Passing, "ok"), ReadState("good"));
            Assert.Equal((HealthStatus.Critical, "broken"), ReadState("bad"));
        });
    }

    [Fact]
    public void Probes_obey_the_concurrency_limit_and_all_of_them_run()
    {
        Run(async () =>
        {
            _probe.Takes = TimeSpan.FromSeconds(3);
            for (var i = 0; i < 1_500; i++)
            {
                Start("c" + i, EachSecond);
            }

            await Task.Delay(TimeSpan.FromSeconds(10), _world);
            Assert.Equal(CheckRunner.UnderWayMax, _probe.UnderWayMax);
            Assert.All(_local.View.LiveChecks, entry => Assert.Equal(HealthStatus.Passing, entry.Check.Status));
        });
    }

    [Fact]
    public void Seventy_probes_that_hang_delay_no_other_check()
    {
        Run(async () =>
        {
            _probe.Hangs = static request => request.Type.Tcp == "h:hangs";
            for (var i = 0; i < 70; i++)
            {
                Start("hangs" + i, EachSecond with { Tcp = "h:hangs" });
            }

            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Assert.Equal(70, _probe.UnderWay);
            Start("c", EachSecond);
            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Assert.Equal((HealthStatus.Passing, "ok"), ReadState("c"));
        });
    }

    [Fact]
    public void TTL_checks_expire_on_time_while_hanging_probes_use_all_slots()
    {
        Run(async () =>
        {
            _probe.Hangs = static _ => true;
            for (var i = 0; i < CheckRunner.UnderWayMax + 10; i++)
            {
                Start("hangs" + i, EachSecond);
            }

            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Assert.Equal(CheckRunner.UnderWayMax, _probe.UnderWay);
            Start("t", new CheckType { Ttl = GoDuration.FromSeconds(5) });
            Assert.True(_runner.TryReport("t", HealthStatus.Passing, "fine"));
            await Task.Delay(TimeSpan.FromSeconds(4.9), _world);
            Assert.Equal((HealthStatus.Passing, "fine"), ReadState("t"));

            await Task.Delay(TimeSpan.FromSeconds(0.2), _world);
            Assert.Equal(HealthStatus.Critical, ReadState("t").Status);
        });
    }

    [Fact]
    public void A_service_that_stops_reporting_becomes_critical()
    {
        Run(async () =>
        {
            Start("t", new CheckType { Ttl = GoDuration.FromSeconds(5) });
            Assert.True(_runner.TryReport("t", HealthStatus.Passing, "fine"));
            await Task.Delay(TimeSpan.FromSeconds(4), _world);
            Assert.Equal((HealthStatus.Passing, "fine"), ReadState("t"));

            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Assert.Equal(
                (HealthStatus.Critical, "TTL expired (last output before timeout follows): fine"),
                ReadState("t")
            );
        });
    }

    /// <summary>
    /// Bug: the report set a new deadline, but did not wake the loop, which slept without one.
    /// </summary>
    [Fact]
    public void A_service_that_reports_once_after_an_expiry_expires_again()
    {
        Run(async () =>
        {
            Start("t", new CheckType { Ttl = GoDuration.FromSeconds(1) });
            await Task.Delay(TimeSpan.FromSeconds(5), _world);
            Assert.Equal((HealthStatus.Critical, "TTL expired"), ReadState("t"));

            Assert.True(_runner.TryReport("t", HealthStatus.Passing, "back"));
            await Task.Delay(TimeSpan.FromSeconds(0.9), _world);
            Assert.Equal(HealthStatus.Passing, ReadState("t").Status);
            await Task.Delay(TimeSpan.FromSeconds(0.2), _world);
            Assert.Equal(HealthStatus.Critical, ReadState("t").Status);
        });
    }

    [Fact]
    public void TTL_update_of_a_check_with_a_probe_is_rejected()
    {
        Run(() =>
        {
            Start("c", EachSecond);
            Assert.False(_runner.TryReport("c", HealthStatus.Passing, ""));
            return Task.CompletedTask;
        });
    }

    [Fact]
    public void A_result_that_comes_after_a_new_registration_is_thrown_away()
    {
        Run(async () =>
        {
            _probe.Takes = TimeSpan.FromSeconds(3);
            Start("c", EachSecond);
            await Task.Delay(TimeSpan.FromSeconds(2), _world);
            Start("c", new CheckType { Ttl = GoDuration.FromSeconds(100) });
            await Task.Delay(TimeSpan.FromSeconds(5), _world);
            Assert.Equal((HealthStatus.Critical, ""), ReadState("c"));
        });
    }

    [Theory]
    [InlineData("short", 4096, "short")]
    [InlineData("abcdef", 3, "abc ... (captured 3 of 6 bytes)")]
    [InlineData("aé", 2, "a ... (captured 2 of 3 bytes)")]
    public void Long_output_of_a_TTL_update_is_truncated_with_a_note(string output, int max, string kept) =>
        Assert.Equal(kept, CheckOutput.Shorten(output, max));

    /// <summary>Bug: probes of a service that hung took all descriptors, and the API refused connections.</summary>
    [Fact]
    public void Probes_take_only_a_part_of_the_file_descriptors() =>
        Run(async () =>
        {
            _runner.Configure(Settings with { OpenFilesMax = 100 });
            _probe.Takes = TimeSpan.FromSeconds(3);
            for (var i = 0; i < 100; i++)
            {
                Start("c" + i, EachSecond);
            }

            await Task.Delay(TimeSpan.FromSeconds(10), _world);
            Assert.Equal(25, _probe.UnderWayMax);
        });

    /// <summary>
    /// Bug: the expiry was published after the report, and the check was critical until the next one.
    /// </summary>
    [Fact]
    public void TTL_update_that_arrives_while_the_expiry_is_logged_is_kept() =>
        Run(async () =>
        {
            _log.Logged = () => _runner.TryReport("c", HealthStatus.Passing, "alive");
            Start("c", new CheckType { Ttl = GoDuration.FromSeconds(10) });
            await Task.Delay(TimeSpan.FromSeconds(11), _world);
            Assert.Equal((HealthStatus.Passing, "alive"), ReadState("c"));
        });

    public void Dispose() => _log.Dispose();

    private void Run(Func<Task> scenario) =>
        _world.Run(
            async () =>
            {
                using var stopping = new CancellationTokenSource();
                var loop = _runner.RunAsync(stopping.Token);
                await scenario();
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
            },
            TimeSpan.FromHours(1)
        );

    private long _registrations;

    private void Start(string id, CheckType type)
    {
        var entry = new CheckEntry
        {
            Check = new HealthCheck { CheckID = id, Status = HealthStatus.Critical },
            Type = type,
            Registration = ++_registrations,
        };
        _local.Change(view => view.With(entry));
        _runner.Start(entry);
    }

    private (string Status, string Output) ReadState(string id)
    {
        var check = _local.View.Check(id)!.Check;
        return (check.Status, check.Output);
    }
}
