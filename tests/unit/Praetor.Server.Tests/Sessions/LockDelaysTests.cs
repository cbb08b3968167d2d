using Praetor.Server.Sessions;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

public sealed class LockDelaysTests
{
    private readonly ManualClock _clock = new();

    [Fact]
    public void Key_is_delayed_until_its_time_is_over()
    {
        var delays = new LockDelays(_clock);
        delays.Arm("k", TimeSpan.FromSeconds(15));

        _clock.Advance(TimeSpan.FromSeconds(14.9));
        Assert.True(delays.IsDelayed("k"));
        Assert.False(delays.IsDelayed("other"));

        _clock.Advance(TimeSpan.FromSeconds(0.1));
        Assert.False(delays.IsDelayed("k"));
    }

    [Fact]
    public void Delay_is_cut_to_a_minute()
    {
        var delays = new LockDelays(_clock);
        delays.Arm("k", TimeSpan.FromHours(1));

        _clock.Advance(TimeSpan.FromSeconds(60));

        Assert.False(delays.IsDelayed("k"));
    }

    [Fact]
    public void Lock_delay_of_zero_does_not_delay_the_key()
    {
        var delays = new LockDelays(_clock);
        delays.Arm("k", TimeSpan.Zero);

        Assert.False(delays.IsDelayed("k"));
    }

    [Theory]
    [InlineData(70, true)]
    [InlineData(3600, false)]
    public void Late_log_entry_starts_a_lock_delay_unless_the_entry_is_very_old(int secondsLate, bool isDelayed)
    {
        var delays = new LockDelays(_clock);
        delays.Arm("k", TimeSpan.FromSeconds(15), _clock.GetUtcNow().AddSeconds(-secondsLate));

        Assert.Equal(isDelayed, delays.IsDelayed("k"));
    }

    [Fact]
    public void Expired_lock_delays_free_their_quota_even_without_a_new_delay()
    {
        var delays = new LockDelays(_clock);
        delays.Arm("k", TimeSpan.FromSeconds(15));
        Assert.NotEqual(0, delays.Bytes);

        _clock.Advance(LockDelays.DelayMax);

        Assert.Equal(0, delays.Bytes);
    }

    /// <summary>Bug: when long delays had all but filled the table, it was scanned for each short one.</summary>
    [Fact]
    public void Cleanup_of_expired_lock_delays_is_amortized()
    {
        var (delays, scans) = (new LockDelays(_clock), 0);
        for (var key = 0; key < 4000; key++)
        {
            var before = delays.Bytes;

            // 919 is one of the capacities of a dictionary.
            delays.Arm($"{key}", key < 918 ? LockDelays.DelayMax : TimeSpan.FromMilliseconds(1));
            _clock.Advance(TimeSpan.FromMilliseconds(1));
            scans += delays.Bytes > before ? 0 : 1;
        }

        Assert.InRange(scans, 1, 5);
    }
}
