using System.Text.Json;
using Praetor.Foundation.Filters;
using Praetor.Model.Catalog;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Fuzz;

/// <summary>
/// Goal: no text that a client sends as a filter brings the agent down, or costs out of proportion. Method: the
/// expressions that were compared with Consul's, with things wrong; each is read and applied, or rejected with a
/// reason.
/// </summary>
public sealed class FilterFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(RecordFilter))]
    public void Broken_filters_are_rejected_with_a_reason() =>
        DecoderFuzz.RunTexts(
            [
                .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Filters", "cases.jsonl"))
                    .Select(static line => JsonElement.Parse(line).GetProperty("filter").GetString()!),
            ],
            static text =>
            {
                if (RecordFilter.TryRead<CheckServiceNode>(text, CancellationToken.None, out var filter, out var error))
                {
                    filter.Matches(CheckServiceNode.Empty);
                    return true;
                }

                Assert.NotEmpty(error.Reason);
                return false;
            },
            // A regular expression has its repetitions written out, up to its own bound.
            bytesAllowed: 4 * 1024 * 1024
        );
}
