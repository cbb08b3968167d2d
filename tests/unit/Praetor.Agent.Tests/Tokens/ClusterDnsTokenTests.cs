using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Agent.Tokens;
using Praetor.Foundation.Storage;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Agent.Tests.Tokens;

public sealed class ClusterDnsTokenTests : IServerLink
{
    private readonly MemoryDisk _disk = new();

    // What the servers reply; null while they have no leader.
    private string? _secret = "cluster";

    [Theory]
    [InlineData(AgentTokenKind.Dns, "local")]
    [InlineData(AgentTokenKind.Default, "cluster")]
    public async Task Only_a_locally_configured_DNS_token_overrides_the_token_of_the_cluster(
        AgentTokenKind kind,
        string expected
    )
    {
        var tokens = new AgentTokens();
        tokens.Set(kind, "local");

        Assert.Equal(expected, await DnsTokenAfterStartAsync(tokens));
    }

    [Fact]
    public async Task Token_survives_a_restart_without_servers_until_the_cluster_deletes_it()
    {
        foreach (var (reply, expected) in new (string?, string)[] { ("a", "a"), (null, "a"), ("", ""), (null, "") })
        {
            _secret = reply;
            Assert.Equal(expected, await DnsTokenAfterStartAsync(new AgentTokens()));
        }
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        new(
            _secret is null
                ? RpcError.NoLeader
                : RpcResult.Success((TReply)(object)new DnsTokenReply { Secret = _secret })
        );

    private async Task<string> DnsTokenAfterStartAsync(AgentTokens tokens)
    {
        using var stopping = new CancellationTokenSource();
        var store = new AgentTokenStore(tokens, disk: null, NullLogger<AgentTokenStore>.Instance);
        var loop = store.RunAsync(stopping.Token);
        var follower = new ClusterDnsToken("c1", store, this, _disk, NullLogger<ClusterDnsToken>.Instance);
        await follower.LoadAsync(stopping.Token);
        await follower.FetchAsync(0, stopping.Token);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
        return store.DnsToken;
    }
}
