using System.Globalization;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Foundation.Tests.Filters;

/// <summary>The bounds of filters, and the types that few records have. Praetor.Model.Tests compares the language with Consul's.</summary>
public sealed class RecordFilterTests
{
    private sealed record Box(int Size, ulong Count) : IFilterRecord<Box>
    {
        public static FilterType<Box> FilterType { get; } =
            FilterTypes.Record<Box>(
                new FilterField<Box, ulong>("Size", FilterTypes.UpTo(255), static it => (ulong)it.Size),
                new FilterField<Box, ulong>("Count", FilterTypes.UpTo(ulong.MaxValue), static it => it.Count),
                new FilterField<Box, IReadOnlyList<long>?>(
                    "Sizes",
                    FilterTypes.ListOf(FilterTypes.Number),
                    static it => [it.Size]
                ),
                new FilterField<Box, string>(
                    "Name",
                    FilterTypes.Text,
                    static it => it.Size.ToString(CultureInfo.InvariantCulture)
                )
            );
    }

    [Theory]
    [InlineData("Size == 5", true)]
    [InlineData("Size != \"0x05\"", false)]
    [InlineData("Count == 18446744073709551615", true)]
    [InlineData("Sizes contains 5", true)]
    [InlineData("5 not in Sizes", false)]
    public void Numbers_are_compared_as_numbers(string text, bool matches) =>
        Assert.Equal(matches, Read(text).Matches(new Box(5, ulong.MaxValue)));

    [Theory]
    [InlineData(
        "Size == 256",
        "value \"256\" for selector \"Size\": strconv.ParseUint: parsing \"256\": value out of range"
    )]
    [InlineData("Size == -1", "value \"-1\" for selector \"Size\": strconv.ParseUint: parsing \"-1\": invalid syntax")]
    [InlineData(
        "Sizes contains a",
        "value \"a\" for selector \"Sizes\": strconv.ParseInt: parsing \"a\": invalid syntax"
    )]
    public void Numbers_have_the_sizes_of_Gos_fields(string text, string fault) =>
        Assert.Equal($"Failed to coerce {fault}", ErrorOf(text));

    [Fact]
    public void Filter_may_nest_a_hundred_levels_deep()
    {
        Assert.True(Read(Nested(99)).Matches(new Box(5, 0)));
        Assert.Equal("the expression nests more than 100 levels deep", ErrorOf(Nested(100)));
        Assert.Equal("the expression nests more than 100 levels deep", ErrorOf(Nested(30_000)));
        Assert.Equal(
            "the expression nests more than 100 levels deep",
            ErrorOf(string.Concat(Enumerable.Repeat("not ", 16_000)) + "Size == 5")
        );

        static string Nested(int depth) => $"{new string('(', depth)}Size == 5{new string(')', depth)}";
    }

    [Fact]
    public void Filter_may_have_thousands_of_comparisons()
    {
        var text = string.Join(" or ", Enumerable.Repeat("Size == 4", 5000));

        Assert.False(Read(text).Matches(new Box(5, 0)));
        Assert.True(Read(text + " or Size == 5").Matches(new Box(5, 0)));
        Assert.Equal("the expression is longer than 65536 characters", ErrorOf(text + text));
    }

    [Fact]
    public void Regular_expressions_are_bounded_together()
    {
        const string Large = "Name matches \"(a?){1000}\"";

        Assert.True(Read(Large).Matches(new Box(5, 0)));
        Assert.Equal(
            "the regular expressions are too large together",
            ErrorOf(string.Join(" or ", Enumerable.Repeat(Large, 50)))
        );
    }

    [Fact]
    public void Work_of_reading_regular_expressions_is_bounded_together() =>
        Assert.Equal(
            "the regular expressions are too large together",
            ErrorOf(string.Join(" or ", Enumerable.Repeat(@"Name matches `(?i)\pL`", 100)))
        );

    [Theory]
    [InlineData("Size == 4", 3, false)]
    [InlineData("Name matches `a`", 1, true)]
    [InlineData("Size == 4", 200, true)]
    public void Long_filters_and_all_regular_expressions_are_costly(string part, int times, bool isCostly) =>
        Assert.Equal(isCostly, Read(string.Join(" or ", Enumerable.Repeat(part, times))).IsCostly);

    [Fact]
    public async Task Costly_filter_waits_while_half_of_the_processors_have_one()
    {
        var done = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        var others = Enumerable
            .Range(0, Math.Max(1, Environment.ProcessorCount / 2))
            .Select(_ =>
                CostlyFilters.RunAsync("", () => new ValueTask<bool>(done.Task), CancellationToken.None).AsTask()
            )
            .ToList();
        using var client = new CancellationTokenSource();
        var costly = Read("Name matches `(a?){1000}`");

        var waiting = costly.ApplyAsync([], "", client.Token).AsTask();
        Assert.Single(await Read("Size == 5").ApplyAsync([new Box(5, 0)], "", CancellationToken.None) ?? []);
        await client.CancelAsync();
        done.SetResult(true);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        await Task.WhenAll(others);
        Assert.Single(await costly.ApplyAsync([new Box(5, 0)], "", CancellationToken.None) ?? []);
    }

    /// <summary>Bug: a subset with a regular expression waited a minute behind the 300 of another service.</summary>
    [Fact]
    public async Task Costly_filter_does_not_wait_for_all_those_of_another_service()
    {
        var first = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        var later = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        var turns = Math.Max(1, Environment.ProcessorCount / 2);
        var flood = Enumerable
            .Range(0, 3 * turns)
            .Select(n => n < turns ? RunAsync("web", first.Task) : RunAsync("WEB", later.Task))
            .ToList();

        // Several, because one name in 64 shares the queue of web.
        var others = Enumerable.Range(0, 8).Select(static n => RunAsync($"db{n}", Task.FromResult(true))).ToList();
        first.SetResult(true);
        try
        {
            await Task.WhenAny(others).WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        }
        finally
        {
            later.SetResult(true);
            await Task.WhenAll([.. flood, .. others]);
        }

        static Task<bool> RunAsync(string service, Task<bool> work) =>
            CostlyFilters.RunAsync(service, () => new ValueTask<bool>(work), CancellationToken.None).AsTask();
    }

    [Fact]
    public void Cancellation_ends_a_filter_between_records_and_a_search_within_a_text()
    {
        var cancelled = new CancellationToken(canceled: true);
        Assert.True(RecordFilter.TryRead<Box>("Size == 5", cancelled, out var filter, out _));
        Assert.True(GoPattern.TryRead("b", out var pattern, out _));

        Assert.Throws<OperationCanceledException>(() => filter.Matches(new Box(5, 0)));
        Assert.Throws<OperationCanceledException>(() => pattern.IsMatch("a", new StepBudget(100, cancelled)));
    }

    /// <summary>A caller that found the yield completed would apply the filter on the thread of its connection.</summary>
    [Fact]
    public async Task Yield_to_the_connection_suspends_its_caller_however_late_it_is_awaited()
    {
        var yielding = Read("Size == 5").YieldToConnectionAsync();
        await yielding;

        Assert.False(yielding.GetAwaiter().IsCompleted);
        Assert.True(Read("").YieldToConnectionAsync().GetAwaiter().IsCompleted);
    }

    private static RecordFilter<Box> Read(string text) =>
        RecordFilter.TryRead<Box>(text, CancellationToken.None, out var filter, out var error)
            ? filter
            : throw new InvalidOperationException(error.Reason);

    private static string ErrorOf(string text) =>
        RecordFilter.TryRead<Box>(text, CancellationToken.None, out _, out var error) ? "" : error.Reason;
}
