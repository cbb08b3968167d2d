using Praetor.Acl.Authorizer;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class AgentQueriesTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Query_is_given_the_rights_of_a_token_only_if_no_other_shares_the_answer(bool isShared)
    {
        var clock = new TimerClock();
        await using var lone = new LoneAgent(clock, servers: null);
        var asker = new SharedScopes().NewScope("secret", Authorizer.ManageAll);
        var node = new FactNode(new EchoQuery(), isShared ? asker.Common! : asker, asker);

        var result = await new AgentQueries(lone.Agent, clock).AskAsync(
            node,
            asker,
            index: 0,
            TestContext.Current.CancellationToken
        );

        Assert.True(result.TryGet(out var answer, out _));
        Assert.Same(isShared ? null : asker.Rights, Assert.IsType<Asking>(answer.Value).SoleReader);
    }

    private sealed record EchoQuery : Query<Asking>
    {
        public override string Subject => "what it is asked with";

        public override ValueTask<RpcResult<Answer>> AskAsync(Asking asking, CancellationToken cancellationToken) =>
            new(new Answer(1, asking));
    }
}
