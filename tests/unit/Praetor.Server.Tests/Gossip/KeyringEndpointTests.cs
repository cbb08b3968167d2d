using System.Net;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Pool;
using Praetor.Model.Keyrings;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.ServerCalls;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Server.Tests.Gossip;

/// <summary><c>Internal.KeyringOperation</c> on a whole server with keys.</summary>
public sealed class KeyringEndpointTests
{
    private const string First = "AQIDBAUGBwgJCgsMDQ4PEA==";
    private const string Second = "ZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXp7fH1+f4CBgoM=";

    [Fact]
    public async Task A_key_is_replaced_in_both_pools_step_by_step()
    {
        await using var server = await StartAsync();
        Assert.Equal(["WAN " + First, "dc1 (LAN) " + First], Shown(await RequestAsync(server, "list")));

        await RequestAsync(server, "install", Second);
        Assert.Equal(
            [$"WAN {First} {Second}", $"dc1 (LAN) {First} {Second}"],
            Shown(await RequestAsync(server, "list"))
        );

        await RequestAsync(server, "use", Second);
        await RequestAsync(server, "remove", First);
        Assert.Equal(["WAN " + Second, "dc1 (LAN) " + Second], Shown(await RequestAsync(server, "list")));
    }

    [Fact]
    public async Task Key_is_installed_in_both_pools_although_the_client_disconnects()
    {
        await using var server = await StartAsync();
        using var client = new CancellationTokenSource();
        var call = server.TryAsync(
            KeyringMethods.Operation,
            new KeyringRequest { Operation = "install", Key = Second },
            client.Token
        );
        client.Cancel();
        await call;

        Assert.Equal(
            [$"WAN {First} {Second}", $"dc1 (LAN) {First} {Second}"],
            Shown(await RequestAsync(server, "list"))
        );
    }

    [Theory]
    [InlineData("remove", First, "1/1 nodes reported failure", "Removing the primary key is not allowed")]
    [InlineData("use", Second, "1/1 nodes reported failure", "Requested key is not in the keyring")]
    [InlineData("install", "c2hvcnQ=", "1/1 nodes reported failure", "key size must be 16, 24 or 32 bytes")]
    [InlineData("install", "not base64!", "illegal base64 data at input byte 3", null)]
    public async Task Keyring_errors_are_reported_for_each_gossip_pool(
        string operation,
        string key,
        string error,
        string? words
    )
    {
        await using var server = await StartAsync();
        var responses = await RequestAsync(server, operation, key);

        Assert.Equal([true, false], responses.Select(static it => it.IsWan));
        Assert.All(responses, it => Assert.Equal(error, it.Error));
        Assert.All(responses, it => Assert.Equal(words, it.Messages?.Values.SingleOrDefault()));
    }

    [Fact]
    public async Task Forwarded_or_local_only_request_skips_the_WAN_pool()
    {
        await using var server = await StartAsync();
        var forwarded = new KeyringRequest { Operation = "list", Forwarded = true };
        var local = new KeyringRequest { Operation = "list", LocalOnly = true };

        foreach (var request in (KeyringRequest[])[forwarded, local])
        {
            var reply = await server.CallAsync(KeyringMethods.Operation, request);
            Assert.False(Assert.Single(reply.Responses!).IsWan);
        }
    }

    [Theory]
    [InlineData("rotate", false, "unknown keyring operation: rotate")]
    [InlineData("install", true, "local-only can only be set for list requests")]
    public async Task Invalid_keyring_request_is_rejected_and_changes_no_key(
        string operation,
        bool isLocal,
        string words
    )
    {
        await using var server = await StartAsync();
        var result = await server.TryAsync(
            KeyringMethods.Operation,
            new KeyringRequest
            {
                Operation = operation,
                Key = Second,
                LocalOnly = isLocal,
            }
        );

        Assert.Equal(words, result.Error?.Text);
        Assert.Equal(["WAN " + First, "dc1 (LAN) " + First], Shown(await RequestAsync(server, "list")));
    }

    [Theory]
    [InlineData(true, "dc2 (LAN) " + Second)]
    [InlineData(false, "dc2 (LAN) ")]
    public async Task Keyring_request_is_forwarded_to_each_remote_datacenter(bool isReachable, string shown)
    {
        var network = new SilentTransport(new IPEndPoint(IPAddress.Loopback, 8302));
        var wan = CreatePool("alpha.dc1", network, keys: null);
        var elsewhere = new OtherDatacenter(isReachable);
        await using var server = await RunningServer.StartAsync(CreatePool("alpha"), wan, remote: elsewhere);
        network.Deliver(MemberPackets.Alive("beta.dc2", "127.0.0.2", RunningServer.Tags("dc2"), 1));
        await Eventually(() => wan.View.Members.Length == 2);

        var responses = await RequestAsync(server, "list");
        Assert.Equal(shown, Shown(responses).Last());
        Assert.Equal(isReachable ? "" : "Remote DC has no server currently reachable", responses[^1].Error);
        Assert.True(elsewhere.Asked?.Forwarded);
    }

    private static async Task Eventually(Func<bool> isSo)
    {
        while (!isSo())
        {
            await Task.Delay(10, TestContext.Current.CancellationToken);
        }
    }

    private static async Task<RunningServer> StartAsync() =>
        await RunningServer.StartAsync(CreatePool("alpha"), CreatePool("alpha.dc1"));

    private static GossipPool CreatePool(string name) =>
        CreatePool(name, network: null, Keyring.Create(Convert.FromBase64String(First), []).Ring);

    private static GossipPool CreatePool(string name, SilentTransport? network, Keyring? keys) =>
        LonePool.Create(name, RunningServer.Tags("dc1"), TimeProvider.System, keys, network);

    private static async Task<IReadOnlyList<KeyringResponse>> RequestAsync(
        RunningServer server,
        string operation,
        string key = ""
    )
    {
        var request = new KeyringRequest { Operation = operation, Key = key };
        return (await server.CallAsync(KeyringMethods.Operation, request)).Responses!; // There always are.
    }

    private static IEnumerable<string> Shown(IReadOnlyList<KeyringResponse> responses) =>
        responses.Select(static it => $"{it.PoolName()} {string.Join(' ', it.Keys!.Keys)}");

    /// <summary>A server of dc2, with one key.</summary>
    private sealed class OtherDatacenter(bool isReachable) : IRemoteServers
    {
        public KeyringRequest? Asked { get; private set; }

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            Asked = request as KeyringRequest;
            if (!isReachable)
            {
                return ValueTask.FromResult<RpcResult<TReply>>(new RpcError(RpcErrorCode.ServerUnreachable, "refused"));
            }

            var keys = new SortedList<string, int> { [Second] = 1 };
            object reply = new KeyringResponses
            {
                Responses =
                [
                    new KeyringResponse
                    {
                        Datacenter = "dc2",
                        Keys = keys,
                        PrimaryKeys = keys,
                        NumNodes = 1,
                    },
                ],
            };
            return ValueTask.FromResult<RpcResult<TReply>>((TReply)reply);
        }
    }
}
