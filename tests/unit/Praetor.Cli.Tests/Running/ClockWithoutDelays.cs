namespace Praetor.Cli.Tests.Running;

/// <summary>Fires every timer at once.</summary>
internal sealed class ClockWithoutDelays : TimeProvider
{
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, TimeSpan.Zero, period);
}
