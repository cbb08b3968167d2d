using System.Globalization;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Foundation.Tests.Filters;

/// <summary>
/// The bounds of filters, and the types that few records have. Praetor.Model.Tests compares the language with Consul's.
/// </summary>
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
                    FilterTypes.CreateList(FilterTypes.Number),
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
        Assert.Equal($"Failed to coerce {fault}", ReadError(text));

    [Fact]
    public void Filter_may_nest_a_hundred_levels_deep()
    {
        Assert.True(Read(Nested(100)).Matches(new Box(5, 0)));
        Assert.Equal("the expression nests more than 100 levels deep", ReadError(Nested(101)));
        Assert.Equal("the expression nests more than 100 levels deep", ReadError(Nested(30_000)));
        Assert.Equal(
            "the expression nests more than 100 levels deep",
            ReadError(string.Concat(Enumerable.Repeat("not ", 16_000)) + "Size == 5")
        );

        static string Nested(int depth) => $"{new string('(', depth)}Size == 5{new string(')', depth)}";
    }

    [Fact]
    public void Filter_may_have_thousands_of_comparisons()
    {
        var text = string.Join(" or ", Enumerable.Repeat("Size == 4", 5000));

        Assert.False(Read(text).Matches(new Box(5, 0)));
        Assert.True(Read(text + " or Size == 5").Matches(new Box(5, 0)));
        Assert.Equal("the expression is longer than 65536 characters", ReadError(text + text));
    }

    [Fact]
    public void Size_limit_applies_to_all_regular_expressions_of_a_filter_together()
    {
        const string Large = "Name matches \"(a?){1000}\"";

        Assert.True(Read(Large).Matches(new Box(5, 0)));
        Assert.Equal(
            "the regular expressions are too large together",
            ReadError(string.Join(" or ", Enumerable.Repeat(Large, 50)))
        );
    }

    [Fact]
    public void Parsing_limit_applies_to_all_regular_expressions_of_a_filter_together() =>
        Assert.Equal(
            "the regular expressions are too large together",
            ReadError(string.Join(" or ", Enumerable.Repeat(@"Name matches `(?i)\pL`", 100)))
        );

    [Theory]
    [InlineData("Size == 4", 3, false)]
    [InlineData("Name matches `a`", 1, false)]
    [InlineData("Size == 4", 200, true)]
    public void Long_filter_is_marked_as_too_large_to_keep(string part, int times, bool isLarge) =>
        Assert.Equal(isLarge, Read(string.Join(" or ", Enumerable.Repeat(part, times))).IsLarge);

    [Fact]
    public void Cancellation_ends_a_filter_between_records_and_a_search_within_a_text()
    {
        var cancelled = new CancellationToken(canceled: true);
        Assert.True(RecordFilter.TryRead<Box>("Size == 5", cancelled, out var filter, out _));
        Assert.True(GoPattern.TryRead("b", out var pattern, out _));

        Assert.Throws<OperationCanceledException>(() => filter.Matches(new Box(5, 0)));
        Assert.Throws<OperationCanceledException>(() => pattern.IsMatch("a", new StepBudget(100, cancelled)));
    }

    /// <summary>
    /// A caller that found the yield completed would apply the filter on the thread of its connection.
    /// </summary>
    [Fact]
    public async Task YieldToConnectionAsync_completes_synchronously_only_for_an_empty_filter()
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

    private static string ReadError(string text) =>
        RecordFilter.TryRead<Box>(text, CancellationToken.None, out _, out var error) ? "" : error.Reason;
}
