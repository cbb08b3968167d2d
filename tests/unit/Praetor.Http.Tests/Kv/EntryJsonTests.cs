using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Http.Kv;
using Praetor.Http.Routing;
using Praetor.Http.Tests.Serving;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Xunit;

namespace Praetor.Http.Tests.Kv;

public sealed class EntryJsonTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("", "gzip")]
    [InlineData("?pretty", "")]
    public async Task Large_values_have_the_same_JSON_as_the_record_codec_writes(string query, string encoding)
    {
        DirEntry[] entries =
        [
            Entry("a", 10),
            Entry("b", 500_000) with
            {
                Session = "s",
                ExpiresAt = GoTime.From(DateTimeOffset.UnixEpoch.AddSeconds(1.5)),
            },
            Entry("c<d", 49_153),
            Entry("e", 0),
        ];
        await using var server = await RunningServer.StartAsync([
            new Route("GET /v1/entries", Scope.Namespace, "", exchange => EntryJson.RespondAsync(exchange, entries)),
        ]);
        using var client = new HttpClient(
            new SocketsHttpHandler { AutomaticDecompression = encoding.Length > 0 ? DecompressionMethods.GZip : 0 }
        );

        var response = await client.GetByteArrayAsync($"http://{server.Address}/v1/entries{query}");

        var expected = GoJson.EncodeList(entries, query.Length > 0 ? GoJson.Pretty : GoJson.Compact);
        Assert.Equal(query.Length > 0 ? [.. expected, (byte)'\n'] : expected, response);
    }

    private static DirEntry Entry(string key, int length)
    {
        var value = new byte[length];
        new Random(length).NextBytes(value);
        return new DirEntry
        {
            Key = key,
            Value = value,
            Flags = 7,
            LockIndex = 1,
            CreateIndex = 2,
            ModifyIndex = 3,
        };
    }
}
