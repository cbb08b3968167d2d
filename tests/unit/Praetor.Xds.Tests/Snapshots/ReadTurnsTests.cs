using Praetor.Acl.Authorizer;
using Praetor.Model.Rpc;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class ReadTurnsTests
{
    /// <summary>Bug: a hundred callers each read sixty spellings of a large service at once, which exhausted the memory of their client agent.</summary>
    [Fact]
    public async Task Reads_of_one_service_take_turns_and_delay_no_other_query()
    {
        var (answer, asked) = (new TaskCompletionSource<RpcResult<Answer>>(), 0);
        var turns = new ReadTurns(
            (_, _, _, _) =>
            {
                Interlocked.Increment(ref asked);
                return new(answer.Task);
            }
        );

        var reads = Enumerable.Range(0, 100).Select(it => AskAsync(it % 2 == 0 ? "large" : "LARGE", index: 0)).ToList();
        Assert.Equal(8, asked);

        reads.AddRange(AskAsync("db", index: 0), AskAsync("large", index: 1));
        Assert.Equal(10, asked);

        var busy = new Scope("busy", Authorizer.DenyAll);
        reads.AddRange([
            .. Enumerable.Range(0, 20).Select(_ => AskAsync("DB", index: 0, busy)),
            AskAsync("db", index: 0),
        ]);
        Assert.Equal(13, asked);

        answer.SetResult(new Answer(1, "instances"));
        await Task.WhenAll(reads);
        Assert.Equal(123, asked);

        Task AskAsync(string service, ulong index, Scope? scope = null)
        {
            scope ??= new Scope("token", Authorizer.DenyAll);
            var node = new FactNode(new MeshInstancesQuery(service, "", ""), scope, scope);
            return turns.AskAsync(node, scope, index, TestContext.Current.CancellationToken).AsTask();
        }
    }
}
