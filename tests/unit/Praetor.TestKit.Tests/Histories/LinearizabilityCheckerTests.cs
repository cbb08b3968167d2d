using Praetor.TestKit.Histories;
using Xunit;
using static Praetor.TestKit.Histories.KeyAction;

namespace Praetor.TestKit.Tests.Histories;

/// <summary>Known histories: each bad one is a defect that a cluster can have.</summary>
public sealed class LinearizabilityCheckerTests
{
    private static readonly Read Absent = new(null, null);

    [Fact]
    public void Responses_in_the_order_of_the_calls_are_linearizable() =>
        Accepts(Absent.At(1, 2), new Put("a").At(3, 4), new Read("a", null).At(5, 6));

    [Fact]
    public void A_read_beside_a_write_may_see_either_value()
    {
        Accepts(new Put("a").At(1, 2), new Put("b").At(3, 6), new Read("a", null).At(4, 5));
        Accepts(new Put("a").At(1, 2), new Put("b").At(3, 6), new Read("b", null).At(4, 5));
    }

    [Fact]
    public void Stale_read_is_detected() =>
        Rejects(new Put("a").At(1, 2), new Put("b").At(3, 4), new Read("a", null).At(5, 6));

    [Fact]
    public void Two_reads_that_see_a_write_appear_and_disappear_are_found() =>
        Rejects(
            new Put("a").At(1, 2),
            new Put("b").At(3, 20),
            new Read("b", null).At(4, 5),
            new Read("a", null).At(6, 7)
        );

    [Fact]
    public void A_lost_acknowledged_write_is_found() => Rejects(new Put("a").At(1, 2), Absent.At(3, 4));

    [Fact]
    public void A_write_without_a_response_takes_effect_late_or_never()
    {
        Accepts(new Put("a").At(1), Absent.At(2, 3), new Read("a", null).At(4, 5));
        Accepts(new Put("a").At(1), Absent.At(2, 3), Absent.At(4, 5));
        Rejects(new Put("a").At(1), new Read("a", null).At(2, 3), Absent.At(4, 5));
    }

    [Fact]
    public void A_write_without_a_response_takes_effect_not_before_its_call() =>
        Rejects(new Read("a", null).At(1, 2), new Put("a").At(3));

    [Fact]
    public void Two_successes_of_the_same_compare_and_set_are_found() =>
        Rejects(new CompareAndSet(null, "a", true).At(1, 5), new CompareAndSet(null, "b", true).At(2, 6));

    [Fact]
    public void A_compare_and_set_that_fails_without_a_reason_is_found() =>
        Rejects(new Put("a").At(1, 2), new CompareAndSet("a", "b", false).At(3, 4));

    /// <summary>
    /// Bug: any of the pending writes explains each rejection, and the search tried all their combinations, for hours.
    /// </summary>
    [Fact]
    public void A_stale_read_is_found_after_many_writes_without_a_response() =>
        Rejects([.. CreateAmbiguousHistory(), new Read("100", null).At(300, 301)]);

    /// <summary>Bug: the search of one such key stopped the stage `mutants` for more than an hour.</summary>
    [Fact]
    public void Costly_key_stops_at_the_limit_and_does_not_hide_a_violation_of_another_key()
    {
        var comparisonsMax = 1_000_000;
        Operation[] costly =
        [
            .. CreateAmbiguousHistory(),
            new Put("a").At(300),
            new Read("a", null).At(301, 302),
            new Put("b").At(303, 304),
            new Read("a", null).At(305, 306),
        ];
        var neverWritten = new Read("a", null).At(1, 2) with { Key = "other" };

        Assert.Throws<InvalidOperationException>(() => LinearizabilityChecker.Check(costly, comparisonsMax));
        var found = Assert.Single(LinearizabilityChecker.Check([.. costly, neverWritten], comparisonsMax));
        Assert.Equal("other", found.Key);
    }

    [Fact]
    public void A_write_without_a_response_takes_effect_only_once() =>
        Rejects(new Put("a").At(1), new Read("a", null).At(2, 3), new Put("b").At(4, 5), new Read("a", null).At(6, 7));

    [Fact]
    public void A_lock_held_twice_is_found() =>
        Rejects(new Acquire("s1", "a", true).At(1, 2), new Acquire("s2", "b", true).At(3, 4));

    [Fact]
    public void A_lock_passes_on_after_its_release_or_the_end_of_its_session()
    {
        Accepts(
            new Acquire("s1", "a", true).At(1, 2),
            new Acquire("s2", "b", false).At(3, 4),
            new Release("s1", "c", true).At(5, 6),
            new Acquire("s2", "d", true).At(7, 8)
        );
        Accepts(
            new Acquire("s1", "a", true).At(1, 2),
            new EndSession("s1").At(3),
            new Acquire("s2", "b", true).At(4, 5)
        );
        Rejects(
            new Acquire("s1", "a", true).At(1, 2),
            new Acquire("s2", "b", true).At(3, 4),
            new EndSession("s1").At(5, 6)
        );
    }

    [Fact]
    public void Release_by_another_session_fails() =>
        Rejects(new Acquire("s1", "a", true).At(1, 2), new Release("s2", "b", true).At(3, 4));

    [Fact]
    public void Violation_names_the_key_and_the_response_that_cannot_be_linearized()
    {
        var lost = new Read("a", null).At(5, 6) with { Key = "bad" };
        var found = Assert.Single(
            LinearizabilityChecker.Check([new Put("a").At(1, 2), new Put("b").At(3, 4) with { Key = "bad" }, lost])
        );
        Assert.Equal(("bad", lost), (found.Key, found.Unexplained));
        Assert.Contains("bad is not linearizable", found.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Any of 40 writes without a response explains each of 20 failed compare-and-set operations.</summary>
    private static List<Operation> CreateAmbiguousHistory()
    {
        var history = Enumerable.Range(0, 40).Select(static at => new Put($"lost {at}").At(at)).ToList();
        for (var at = 100; at < 300; at += 10)
        {
            history.Add(new Put($"{at}").At(at, at + 1));
            history.Add(new CompareAndSet($"{at}", "refused", false).At(at + 2, at + 3));
        }

        return history;
    }

    private static void Accepts(params Operation[] history) => Assert.Empty(LinearizabilityChecker.Check(history));

    private static void Rejects(params Operation[] history) => Assert.Single(LinearizabilityChecker.Check(history));
}

internal static class Operations
{
    /// <summary>The action as an operation that was called and returned at these times, or never returned.</summary>
    public static Operation At(this KeyAction action, long called, long? returned = null) =>
        new("k", "client", called, returned, action);
}
