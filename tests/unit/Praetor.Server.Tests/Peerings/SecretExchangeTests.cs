using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Peerings;
using Praetor.ServerCalls;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Peerings;

/// <summary>The name of each address says how the acceptor behind it behaves.</summary>
public sealed class SecretExchangeTests : IPeerDialer
{
    private const string Secret = "11111111-2222-3333-4444-555555555555";

    private readonly SimWorld _world = new(seed: 1);
    private readonly List<string> _dialed = [];

    [Fact]
    public void Address_that_drops_all_packets_does_not_keep_the_next_from_being_tried()
    {
        Assert.Equal(Secret, Run(["closed"], ["silent", "slow"]).Value);
        Assert.Equal(["closed", "silent", "slow"], _dialed.Distinct());
    }

    [Fact]
    public void Rejected_secret_ends_the_attempts_at_once()
    {
        var error = Run([], ["refusing", "slow"]).Error;

        Assert.Equal(new(RpcErrorCode.PeeringTokenRejected, "a new peering token must be generated: used"), error);
        Assert.Equal(["refusing"], _dialed);
    }

    [Fact]
    public void Error_names_each_address_once_with_its_reason()
    {
        var text = Run([], ["closed", "odd"]).Error?.Text ?? "";

        Assert.StartsWith("2 errors occurred", text, StringComparison.Ordinal);
        Assert.Contains("address \"closed\": connection refused", text, StringComparison.Ordinal);
        Assert.Contains("address \"odd\": the secret in the response is not a UUID", text, StringComparison.Ordinal);
        Assert.InRange(_world.Now.TotalSeconds, 3, 3.5);
    }

    [Fact]
    public void Exchange_with_many_unresponsive_addresses_fails_within_a_minute()
    {
        string[] silent = [.. Enumerable.Repeat("silent", 100)];

        Assert.NotNull(Run(silent, silent).Error);
        Assert.InRange(_world.Now.TotalSeconds, 10, 59);
    }

    async ValueTask<(string? Secret, CallStatus Status)> IPeerDialer.ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    )
    {
        _dialed.Add(target.Address);
        if (target.Address is "silent" or "slow")
        {
            await Task.Delay(TimeSpan.FromSeconds(target.Address == "slow" ? 5 : 600), _world, cancellationToken);
        }

        return target.Address switch
        {
            "closed" => (null, new(CallCode.Unavailable, "connection refused")),
            "refusing" => (null, new(CallCode.PermissionDenied, "used")),
            "odd" => ("x", CallStatus.Ok),
            _ => (Secret, CallStatus.Ok),
        };
    }

    IDialedCall IPeerDialer.Open(PeerTarget target) => throw new NotSupportedException();

    private RpcResult<string> Run(string[] gateways, string[] servers)
    {
        RpcResult<string> result = default;
        var exchange = new SecretExchange(this, new Peering { PeerServerAddresses = { servers } }, "token", _world);
        _world.Run(async () => result = await exchange.RunAsync(gateways), limit: TimeSpan.FromMinutes(2));
        return result;
    }
}
