using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class KeptEncodingsTests
{
    /// <summary>Bug: one read of each service left 500 MB of JSON beside a state of 170 MB.</summary>
    [Fact]
    public void Total_size_of_the_cached_encodings_is_limited()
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
