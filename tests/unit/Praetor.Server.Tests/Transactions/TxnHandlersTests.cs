using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Transactions;

public sealed class TxnHandlersTests
{
    [Fact]
    public async Task Transaction_without_a_write_gets_a_response_without_a_log_entry()
    {
        const ulong Rounds = 100;
        await using var server = await RunningServer.StartAsync();
        var before = GetModifyIndex(await ApplyAsync(server, Kv(KvOp.Set, "a")));
        for (var round = 0ul; round < Rounds; round++)
        {
            Assert.Equal(before, GetModifyIndex(await ApplyAsync(server, Kv(KvOp.GetTree, "a"))));
            Assert.Equal("no operation specified", Assert.Single((await ApplyAsync(server, new TxnOp())).Errors!).What);
            Assert.Null((await ApplyAsync(server)).Errors);
        }

        // A new leader writes a few entries of its own meanwhile.
        Assert.InRange(GetModifyIndex(await ApplyAsync(server, Kv(KvOp.Set, "b"))), before, before + Rounds);
    }

    [Theory]
    [InlineData(KvOp.Set)]
    [InlineData(KvOp.GetTree)]
    public async Task Number_of_operations_is_limited(string verb)
    {
        await using var server = await RunningServer.StartAsync();
        var response = await ApplyAsync(server, [.. Enumerable.Repeat(Kv(verb, "a"), 1025)]);
        Assert.Equal("Transaction contains too many operations (1025 > 1024)", Assert.Single(response.Errors!).What);
    }

    /// <summary>
    /// This server ignores the member, and a server of Consul stops at a log entry in which it is no record.
    /// </summary>
    [Fact]
    public async Task Operation_on_an_intention_does_not_reach_the_log()
    {
        await using var server = await RunningServer.StartAsync();
        var response = await ApplyAsync(server, Kv(KvOp.Set, "a") with { Intention = 5L });
        Assert.Equal(
            "operations on intentions are not supported in a transaction",
            Assert.Single(response.Errors!).What
        );
    }

    /// <summary>Bug: the error for one long key exhausted the leader's memory.</summary>
    [Theory]
    [InlineData(KvOp.Get, 0xff, "\ufffd", 4096)]
    [InlineData(KvOp.Set, 0xff, "\ufffd", 4096)]
    [InlineData(KvOp.Set, 0x01, @"\x01", 1024)]
    public async Task Error_quotes_only_the_start_of_a_long_key(string firstVerb, byte filler, string shown, int count)
    {
        await using var server = await RunningServer.StartAsync();
        var entry = new DirEntry { Key = ByteString.Adopt([.. Enumerable.Repeat(filler, 100_000)]) };
        var missing = new TxnOp
        {
            KV = new TxnKvOp { Verb = KvOp.Get, Entry = entry },
        };

        var response = await ApplyAsync(server, Kv(firstVerb, "a"), missing);

        Assert.Equal(
            $"key \"{string.Concat(Enumerable.Repeat(shown, count))}\"... doesn't exist",
            response.Errors![^1].What
        );
    }

    [Fact]
    public void Long_transaction_error_is_truncated() =>
        Assert.Equal(
            16_384,
            new TxnError { What = new string('n', 100_000) }
                .What
                .Length
        );

    private static ulong GetModifyIndex(TxnResponse response) => Assert.Single(response.Results!).KV!.ModifyIndex;

    private static Task<TxnResponse> ApplyAsync(RunningServer server, params TxnOp[] operations) =>
        server.CallAsync(TxnMethods.Apply, new TxnRequest { Ops = operations });

    private static TxnOp Kv(string verb, string key) =>
        new()
        {
            KV = new TxnKvOp
            {
                Verb = verb,
                Entry = new DirEntry { Key = key },
            },
        };
}
