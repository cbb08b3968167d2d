namespace Praetor.Packages.Tests;

/// <summary>The time jumps, but no timer has fired yet, as in a process that has just been resumed.</summary>
internal sealed class PausedClock : TimeProvider
{
    public TimeSpan Pause { get; set; }

    public override long GetTimestamp() => base.GetTimestamp() + (long)(Pause.TotalSeconds * TimestampFrequency);
}
