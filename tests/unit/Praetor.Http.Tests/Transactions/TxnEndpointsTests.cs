using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Xunit;

namespace Praetor.Http.Tests.Transactions;

public sealed class TxnEndpointsTests
{
    private static readonly TxnResult[] Results =
    [
        new()
        {
            KV = new DirEntry { Key = "large", Value = new byte[200_000] },
        },
        new() { KV = new DirEntry { Key = "small" } },
        new() { Service = NodeService.Empty with { Service = "web" } },
    ];

    /// <summary>
    /// Bug: the whole response was encoded at once, and held for as long as the client did not read it.
    /// </summary>
    [Theory]
    [InlineData("get")]
    [InlineData("set")]
    public async Task Results_that_are_sent_in_parts_have_the_same_JSON_as_the_record_codec_writes(string verb)
    {
        var written = new TxnResponse { Results = Results };
        var read = new TxnReadResponse
        {
            Results = Results,
            Index = 7,
            LastContact = GoDuration.FromSeconds(1),
            KnownLeader = true,
            ResultsFilteredByAcls = true,
        };
        await using var agent = await ScriptedAgent.StartAsync("", request => request is TxnRequest ? written : read);
        using var body = new StringContent($$$"""[{"KV":{"Verb":"{{{verb}}}","Key":"k"}}]""");

        using var response = await agent.Client.PutAsync("/v1/txn", body);

        var expected = verb == "set" ? GoJson.Encode(written, GoJson.Compact) : GoJson.Encode(read, GoJson.Compact);
        Assert.Equal(expected, await response.Content.ReadAsByteArrayAsync());
        Assert.True(response.Headers.TransferEncodingChunked);
    }

    [Fact]
    public void Namespace_of_a_service_or_check_is_ignored()
    {
        var service = GoJson.Decode<ApiServiceTxnOp>("""{"Service":{"Service":"web","Namespace":"default"}}"""u8);
        var check = GoJson.Decode<ApiCheckTxnOp>("""{"Check":{"Name":"alive","Namespace":""}}"""u8);

        Assert.Equal("web", service.Service.Service);
        Assert.Equal("alive", check.Check.Name);
    }

    [Fact]
    public void Value_of_a_key_can_be_an_array_of_bytes() =>
        Assert.Equal("hi"u8.ToArray(), GoJson.Decode<ApiKvTxnOp>("""{"Value":[104,105]}"""u8).Value);
}
