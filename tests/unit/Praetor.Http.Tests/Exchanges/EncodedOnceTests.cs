using System.Buffers;
using System.Text.Json;
using Praetor.Http.Exchanges;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Xunit;

namespace Praetor.Http.Tests.Exchanges;

public sealed class EncodedOnceTests
{
    /// <summary>Bug: the JSON of every record was kept, outside of any budget.</summary>
    [Theory]
    [InlineData(100, 1)]
    [InlineData(100_000, 3)]
    public void Only_short_records_are_cached_for_later_responses(int outputLength, int encodings)
    {
        var count = 0;
        var encoded = new EncodedOnce<HealthCheck>(check =>
        {
            count++;
            return check;
        });
        var check = new HealthCheck { Output = new string('a', outputLength) };
        var response = new ArrayBufferWriter<byte>();

        using (var json = new Utf8JsonWriter(response, GoJson.Compact))
        {
            json.WriteStartArray();
            encoded.Write(json, check);
            encoded.Write(json, check);
            encoded.Write(json, check);
            json.WriteEndArray();
        }

        Assert.Equal(GoJson.EncodeList([check, check, check], GoJson.Compact), response.WrittenSpan.ToArray());
        Assert.Equal(encodings, count);
    }
}
