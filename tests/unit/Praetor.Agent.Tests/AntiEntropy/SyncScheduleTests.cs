using Praetor.Agent.AntiEntropy;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class SyncScheduleTests
{
    private const int Members = 3;
    private static readonly TimeSpan Now = TimeSpan.FromHours(1);

    private readonly SyncSchedule _schedule = new(TimeSpan.FromMinutes(1), new Random(1));

    private double SecondsToFullSync => (_schedule.FullSyncDue - Now).TotalSeconds;

    [Fact]
    public void First_sync_is_full_and_confirms_the_records()
    {
        Assert.Equal(SyncState.Unconfirmed, _schedule.State);
        Assert.True(_schedule.NeedsFullSync(TimeSpan.Zero));

        _schedule.RecordFullSync(Now, Members);

        Assert.Equal(SyncState.Confirmed, _schedule.State);
        Assert.False(_schedule.NeedsFullSync(Now));
        Assert.InRange(SecondsToFullSync, 60, 120);
    }

    [Fact]
    public void Changes_wait_after_a_failure_and_the_retry_is_a_full_sync()
    {
        _schedule.RecordFullSync(Now, Members);

        _schedule.RecordFailure(RpcErrorKind.Unavailable, Now, Members);

        Assert.InRange(SecondsToFullSync, 15, 30);
        Assert.True(_schedule.IsWaiting(Now));
        Assert.False(_schedule.IsWaiting(_schedule.FullSyncDue));
        Assert.True(_schedule.NeedsFullSync(Now));
    }

    [Fact]
    public void Retries_without_a_leader_start_fast_and_slow_down()
    {
        _schedule.RecordFailure(RpcErrorKind.LeaderUnavailable, Now, Members);
        var first = SecondsToFullSync;
        _schedule.RecordFailure(RpcErrorKind.LeaderUnavailable, Now, Members);

        Assert.InRange(first, 0, 1);
        Assert.True(SecondsToFullSync > first);
    }

    [Fact]
    public void Retries_without_a_leader_start_fast_again_after_a_success()
    {
        for (var failures = 0; failures < 10; failures++)
        {
            _schedule.RecordFailure(RpcErrorKind.LeaderUnavailable, Now, Members);
        }

        _schedule.RecordFullSync(Now, Members);
        _schedule.RecordFailure(RpcErrorKind.LeaderUnavailable, Now, Members);

        Assert.InRange(SecondsToFullSync, 0, 1);
    }

    [Fact]
    public void Agent_is_cut_off_from_its_second_failure_until_a_success()
    {
        _schedule.RecordFailure(RpcErrorKind.Unavailable, Now, Members);
        Assert.False(_schedule.IsCutOff);

        _schedule.RecordFailure(RpcErrorKind.Unavailable, Now, Members);
        Assert.True(_schedule.IsCutOff);

        _schedule.RecordFullSync(Now, Members);
        Assert.False(_schedule.IsCutOff);
    }

    [Theory]
    [InlineData(false, "Unconfirmed")]
    [InlineData(true, "Retrying")]
    public void New_leader_brings_the_next_full_sync_forward(bool hasFailed, string state)
    {
        _schedule.RecordFullSync(Now, Members);
        if (hasFailed)
        {
            _schedule.RecordFailure(RpcErrorKind.Unavailable, Now, Members);
        }

        _schedule.CompareSoon(Now, Members);

        Assert.Equal(state, _schedule.State.ToString());
        Assert.InRange(SecondsToFullSync, 0, 1);
    }

    [Fact]
    public void Rejected_records_are_retried_early_and_hold_back_no_change()
    {
        _schedule.RecordFullSync(Now, Members);

        _schedule.RecordRejections(Now, Members);

        Assert.InRange(SecondsToFullSync, 15, 30);
        Assert.False(_schedule.IsWaiting(Now));
    }

    [Theory]
    [InlineData(null, RpcErrorKind.RateLimited, true)]
    [InlineData(RpcErrorKind.Other, RpcErrorKind.RateLimited, false)]
    [InlineData(RpcErrorKind.Unavailable, RpcErrorKind.RateLimited, false)]
    [InlineData(RpcErrorKind.Unavailable, RpcErrorKind.PermissionDenied, true)]
    [InlineData(null, RpcErrorKind.Other, false)]
    [InlineData(null, RpcErrorKind.Unavailable, false)]
    public void Some_failed_comparisons_still_allow_writes(RpcErrorKind? first, RpcErrorKind second, bool writes)
    {
        _ = _schedule.RecordComparison(first);

        Assert.Equal(writes, _schedule.RecordComparison(second));
    }

    [Fact]
    public void Agent_that_has_lost_its_node_does_not_write_after_a_rate_limited_comparison()
    {
        _ = _schedule.RecordComparison(error: null);
        _ = _schedule.RecordComparison(RpcErrorKind.Other);

        Assert.False(_schedule.RecordComparison(RpcErrorKind.RateLimited));
    }
}
