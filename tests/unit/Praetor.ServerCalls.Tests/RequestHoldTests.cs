using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.ServerCalls.Tests;

/// <summary>
/// Goal: without a leader every request ends. A server holds a request for the same time as the agent that sends it, so
/// each attempt of an agent takes a whole timeout (found by the recording cluster_no_quorum: a client agent never
/// served).
/// </summary>
public sealed class RequestHoldTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(7);

    private readonly ManualClock _clock = new();
    private readonly Jitter _jitter = new(new Random(1));

    [Fact]
    public void Request_is_not_retried_after_the_hold_timeout_has_passed()
    {
        var hold = new RequestHold(new KeyRequest(), _clock, _jitter, Timeout);
        _clock.Advance(Timeout * 1.03);
        Assert.False(hold.TryHold(out _));
    }

    [Fact]
    public void Request_that_fails_at_once_is_held_for_one_timeout()
    {
        var request = new KeyRequest();
        var hold = new RequestHold(request, _clock, _jitter, Timeout);
        var held = TimeSpan.Zero;
        while (hold.TryHold(out var pause))
        {
            _clock.Advance(pause);
            held += pause;
            hold.Again(request);
        }

        Assert.InRange(held, Timeout, Timeout + TimeSpan.FromMilliseconds(750));
    }

    [Fact]
    public void Hold_timeout_of_a_blocking_query_starts_when_the_leader_is_lost()
    {
        var request = new KeyRequest { MinQueryIndex = 5, MaxQueryTime = GoDuration.FromSeconds(300) };
        var hold = new RequestHold(request, _clock, _jitter, Timeout);
        _clock.Advance(TimeSpan.FromSeconds(60));
        Assert.True(hold.TryHold(out _));

        Assert.Equal(GoDuration.FromSeconds(240), hold.Again(request).MaxQueryTime);
        _clock.Advance(Timeout * 1.03);
        Assert.False(hold.TryHold(out _));
    }
}
