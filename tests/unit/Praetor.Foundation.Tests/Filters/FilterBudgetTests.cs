using Praetor.Foundation.Filters;
using Xunit;

namespace Praetor.Foundation.Tests.Filters;

/// <summary>Bug: one regular expression over 450 KB of notes took 7.6 s, and nothing limited a filter's work.</summary>
public sealed class FilterBudgetTests
{
    private static readonly Note Large = new(new string('a', 450_000), [.. Enumerable.Repeat("a", 250_000)]);

    [Theory]
    [InlineData("Text matches `[ab]{990}c`")]
    [InlineData("Text not matches `[ab]{990}c`")]
    [InlineData("not Text matches `c`")]
    [InlineData("b in Text or c in Text or d in Text or e not in Text")]
    [InlineData("b not in Tags")]
    public void Every_search_is_charged_and_an_exhausted_filter_matches_nothing(string text)
    {
        var filter = Read(text);
        for (var count = 0; count < 10_000 && !filter.IsExhausted; count++)
        {
            filter.Matches(Large);
        }

        Assert.False(filter.Matches(Large));
        Assert.True(filter.IsExhausted);
        Assert.False(filter.Matches(new Note("", [])));
    }

    [Fact]
    public async Task Work_is_summed_over_the_records()
    {
        var filter = Read($"Text not contains {new string('b', 30_000)}");

        Assert.Single(await filter.ApplyAsync([Large]) ?? []);
        Assert.Null(await filter.ApplyAsync([Large, Large, Large]));
    }

    /// <summary>A filter that takes fewer steps for a record than the record adds is never exhausted. </summary>
    [Theory]
    [InlineData("v2 in Tags and Text contains `web` and Text != `db`")]
    [InlineData("Text matches `^_nomad-task-[0-9a-f]+-.*-web`")]
    public void Usual_filter_is_not_limited_by_the_number_of_records(string text)
    {
        var filter = Read(text);
        var notes = Enumerable.Repeat(new Note("_nomad-task-5b1c7e02-group-web-http", ["v1", "v2"]), 100_000);

        Assert.Equal(100_000, notes.Count(filter.Matches));
    }

    private static RecordFilter<Note> Read(string text) =>
        RecordFilter.TryRead<Note>(text, CancellationToken.None, out var filter, out var error)
            ? filter
            : throw new InvalidOperationException(error.Reason);

    private sealed record Note(string Text, IReadOnlyList<string> Tags) : IFilterRecord<Note>
    {
        public static FilterType<Note> FilterType { get; } =
            FilterTypes.Record<Note>(
                new FilterField<Note, string>("Text", FilterTypes.Text, static it => it.Text),
                new FilterField<Note, IReadOnlyList<string>?>(
                    "Tags",
                    FilterTypes.CreateList(FilterTypes.Text),
                    static it => it.Tags
                )
            );
    }
}
