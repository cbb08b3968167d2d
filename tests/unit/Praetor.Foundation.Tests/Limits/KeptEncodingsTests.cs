using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class KeptEncodingsTests
{
    /// <summary>Bug: one read of each service left 500 MB of JSON beside a state of 170 MB.</summary>
    [Fact]
    public void Encodings_of_records_that_are_still_referenced_are_limited_in_sum()
    {
        var kept = new KeptEncodings<string, byte[]>(bytesMax: 250);
        string[] records = ["a", "b", "c", "d"];

        foreach (var record in records)
        {
            kept.GetOrAdd(record, static _ => new byte[100], static it => it.Length);
        }

        Assert.Equal(["c", "d"], records.Where(it => kept.Find(it) is not null));
    }
}
