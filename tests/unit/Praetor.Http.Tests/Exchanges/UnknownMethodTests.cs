using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Exchanges;

public sealed class UnknownMethodTests
{
    [Theory]
    [InlineData("/v1/praetor/downgrade-check")]
    [InlineData("/v1/praetor/backup-plan")]
    public async Task Error_of_a_Consul_server_says_what_to_do(string path)
    {
        const string Error = "rpc error making call: rpc: can't find service Praetor.Method";
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.FromReply(Error));

        using var response = await agent.Client.GetAsync(path, TestContext.Current.CancellationToken);

        Assert.StartsWith(
            $"{Error}. The request has reached a server that runs Consul",
            await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }
}
