using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Loops;
using Praetor.Server.Leadership;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Leadership;

/// <summary>
/// Goal: tasks run during terms only, and none delays another. Method: tasks that note what happens when, in simulated
/// time.
/// </summary>
public sealed class LeaderTasksTests
{
    private readonly SimWorld _world = new(seed: 1);
    private readonly List<string> _events = [];
    private readonly LeaderTasks _tasks;
    private readonly Background _background;

    public LeaderTasksTests()
    {
        _tasks = new LeaderTasks(new SimLoops(_world), _world);
        _background = new Background(NullLogger<Background>.Instance, (name, _) => Note($"{name} failed"));
    }

    [Fact]
    public void Task_ends_with_its_term_and_runs_again_in_the_second_one()
    {
        _tasks.Add(
            "a",
            async term =>
            {
                Note("began");
                try
                {
                    await PauseAsync(100, term);
                }
                finally
                {
                    Note("ended");
                }
            }
        );

        Run(async () =>
        {
            await LeadAsync(seconds: 2);
            await PauseAsync(3);
            await LeadAsync(seconds: 2);
        });

        Assert.Equal(["began at 0", "ended at 2", "began at 5", "ended at 7"], _events);
    }

    [Fact]
    public void Rounds_repeat_every_second_and_are_reset_between_terms()
    {
        _tasks.AddRounds(_ => RoundAsync("round"), reset: () => Note("reset"));

        Run(async () =>
        {
            await LeadAsync(seconds: 1.5);
            await PauseAsync(3.5);
            await LeadAsync(seconds: 0.5);
        });

        Assert.Equal(["round at 0", "round at 1", "reset at 1.5", "round at 5", "reset at 5.5"], _events);
    }

    [Fact]
    public void Hanging_leader_tasks_do_not_delay_another_scheduled_task()
    {
        TimeSpan? due = TimeSpan.FromSeconds(2.25);
        _tasks.Add("upload", term => PauseAsync(100, term));
        _tasks.AddRounds(async term => await PauseAsync(_tasks.Now > TimeSpan.Zero ? 100 : 0, term));
        _tasks.AddRounds(
            _ =>
            {
                if (_tasks.Now >= due)
                {
                    due = null;
                    Note("expired");
                }

                return ValueTask.CompletedTask;
            },
            () => due
        );

        Run(() => LeadAsync(seconds: 5));

        Assert.Equal(["expired at 2.25"], _events);
    }

    [Fact]
    public void Task_that_is_slow_to_end_delays_only_its_own_next_run()
    {
        _tasks.Add("slow", _ => RoundAsync("slow", seconds: 3).AsTask());
        _tasks.Add("quick", _ => RoundAsync("quick").AsTask());

        Run(async () =>
        {
            await LeadAsync(seconds: 1);
            await LeadAsync(seconds: 1);
            await LeadAsync(seconds: 2);
        });

        Assert.Equal(["slow at 0", "quick at 0", "quick at 1", "quick at 2", "slow at 3"], _events);
    }

    [Fact]
    public void First_rounds_of_each_term_run_in_the_order_of_adding()
    {
        _tasks.AddRounds(_ => RoundAsync("a", seconds: 0.25));
        _tasks.AddRounds(_ => RoundAsync("b"));

        Run(async () =>
        {
            await LeadAsync(seconds: 1.5);
            await LeadAsync(seconds: 0.5);
        });

        Assert.Equal(["a at 0", "b at 0.25", "a at 1", "b at 1", "a at 1.5", "b at 1.75"], _events);
    }

    [Fact]
    public void Wake_up_during_a_round_leads_to_one_more_round()
    {
        _tasks.AddRounds(_ => RoundAsync("round", seconds: 0.25));

        Run(async () =>
        {
            var leading = LeadAsync(seconds: 0.9);
            await PauseAsync(0.1);
            _tasks.Wake();
            await leading;
        });

        Assert.Equal(["round at 0", "round at 0.25"], _events);
    }

    [Fact]
    public void No_round_begins_after_the_term_has_ended_even_if_the_cancellation_is_late()
    {
        _tasks.AddRounds(_ => RoundAsync("round"));

        Run(() => LeadAsync(seconds: 5, isCurrent: () => _world.Now < TimeSpan.FromSeconds(1.5)));

        Assert.Equal(["round at 0", "round at 1"], _events);
    }

    [Fact]
    public void Unexpected_exception_is_reported_at_once_although_another_round_waits()
    {
        _tasks.Add("broken", static _ => throw new InvalidOperationException("bug"));
        _tasks.AddRounds(async term => await PauseAsync(_tasks.Now > TimeSpan.Zero ? 100 : 0, term));
        _tasks.AddRounds(_ =>
            _tasks.Now > TimeSpan.Zero ? throw new InvalidOperationException("bug") : default(ValueTask)
        );

        Run(() => LeadAsync(seconds: 5));

        Assert.Equal(["broken failed at 0", "leader failed at 1"], _events);
    }

    private void Run(Func<Task> terms) =>
        _world.Run(
            async () =>
            {
                await terms();
                await _background.StoppedAsync();
            },
            TimeSpan.FromMinutes(1)
        );

    private async Task LeadAsync(double seconds, Func<bool>? isCurrent = null)
    {
        using var term = new CancellationTokenSource();
        _tasks.Start(_background, isCurrent ?? (static () => true), term.Token);
        await PauseAsync(seconds);
        term.Cancel();
    }

    private async ValueTask RoundAsync(string name, double seconds = 0)
    {
        Note(name);
        await PauseAsync(seconds);
    }

    private Task PauseAsync(double seconds) => PauseAsync(seconds, CancellationToken.None);

    private async Task PauseAsync(double seconds, CancellationToken cancellationToken) =>
        await Task.Delay(TimeSpan.FromSeconds(seconds), _world, cancellationToken);

    private void Note(string what) => _events.Add(FormattableString.Invariant($"{what} at {_world.Now.TotalSeconds}"));
}
