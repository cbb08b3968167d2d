using System.Text.Json;
using Praetor.Renderer.Vault;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class LeaseTimesTests
{
    [Theory]
    [InlineData("""{"lease_id":"a","lease_duration":100,"data":{"certificate":"c","expiration":9000}}""", 90)]
    [InlineData("""{"lease_duration":0,"data":{"data":{"ttl":5}}}""", 270)]
    [InlineData("""{"data":{"certificate":"c","expiration":1200}}""", 180)]
    [InlineData("""{"data":{"certificate":"c","expiration":900}}""", 1)]
    [InlineData("""{"data":{"certificate":"c","expiration":"next year"}}""", 270)]
    [InlineData("""{"data":{"secret_id":"s","secret_id_ttl":50}}""", 45)]
    [InlineData("""{"data":{"rotation_period":600,"ttl":30}}""", 31)]
    [InlineData("""{"auth":{"lease_duration":10}}""", 9)]
    public void Kind_of_a_secret_decides_when_it_is_read_again(string secret, int seconds)
    {
        var times = new LeaseTimes(TimeSpan.FromMinutes(5), Threshold: 0.9);

        var pause = times.UntilReading(
            JsonElement.Parse(secret),
            DateTimeOffset.FromUnixTimeSeconds(1000),
            chance: 0.5
        );

        Assert.Equal(seconds, pause.TotalSeconds, precision: 3);
    }

    [Theory]
    [InlineData("kv/a/b", "kv/data/a/b")]
    [InlineData("kv/data/a", "kv/data/a")]
    [InlineData("kv/database", "kv/data/database")]
    [InlineData("kv/metadata/a", "kv/metadata/a")]
    [InlineData("kv/a?version=1", "kv/data/a?version=1")]
    public void Path_in_a_versioned_KV_store_gets_its_data_segment_only_once(string path, string expected) =>
        Assert.Equal(expected, SecretQuery.VersionedPath(path, "kv/", "data"));
}
