using Praetor.Model.PeerStreams;
using Praetor.Model.Subscriptions;
using Xunit;

namespace Praetor.Server.Tests.PeerStreams;

/// <summary>How streams begin and end, and what an operator is told.</summary>
public sealed class StreamLifeTests
{
    private static readonly PeerOpen Open = new()
    {
        PeerId = "01c5e79c-c3c4-690c-9643-b024d3ed33c8",
        Secret = "aefa71c7-8e37-f1ea-a7eb-10a9e6a9877e",
    };

    [Fact]
    public void Stream_without_heartbeats_ends_after_two_minutes_and_is_unhealthy_two_minutes_later() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            await peer.PassAsync(seconds: 100);
            await peer.SendAsync(new PeerHeartbeat());
            await peer.PassAsync(seconds: 119);
            Assert.Null(peer.End);

            await peer.PassAsync(seconds: 16);

            var peering = await peer.PeeringAsync();
            Assert.Equal(("FAILING", "heartbeat timeout"), (peering.State, peering.StreamStatus.Failure));
            Assert.Equal([1], peer.Meters.Gauges("peering.healthy"));
            await peer.PassAsync(seconds: 121);
            Assert.Equal([0], peer.Meters.Gauges("peering.healthy"));
        });

    /// <summary>Bug: a rejected service kept its old health, and the peering looked healthy.</summary>
    [Fact]
    public void Rejected_service_is_shown_until_it_is_accepted_or_no_longer_exported() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            var bad = new InstancesResource([
                new()
                {
                    Node = new() { Name = "n" },
                    Service = new() { ID = "x", Service = "other" },
                },
            ]);
            await peer.OfferAsync("web", bad);
            await peer.OfferAsync("api", bad);
            await peer.OfferAsync("db", new InstancesResource([]));
            Assert.Contains("\"web\"", (await peer.PeeringAsync()).StreamStatus.Failure, StringComparison.Ordinal);

            await peer.OfferAsync("web", new InstancesResource([]));
            Assert.Contains("\"api\"", (await peer.PeeringAsync()).StreamStatus.Failure, StringComparison.Ordinal);

            await peer.OfferAsync("exported-service-list", new NamesResource(["web"]));
            Assert.Empty((await peer.PeeringAsync()).StreamStatus.Failure);
        });

    [Fact]
    public void Second_stream_is_rejected_unless_the_first_is_silent_or_its_secret_is_replaced() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            var first = peer.Opening;

            Assert.Equal(CallCode.Unknown, await DialUntilClosedAsync(first));
            await peer.PassAsync(seconds: 15);
            Assert.Null(await DialUntilClosedAsync(first));
            var replaced = peer.Received;
            await peer.BeAcceptedAsync();
            Assert.Null(await DialUntilClosedAsync(peer.Opening));
            Assert.IsType<PeerStreamEnd>(replaced[^1]);
            Assert.Equal(CallCode.PermissionDenied, await DialUntilClosedAsync(first));
            Assert.Equal("ACTIVE", (await peer.PeeringAsync()).State);

            async Task<CallCode?> DialUntilClosedAsync(PeerOpen open)
            {
                await peer.DialAsync(open);
                await peer.PassAsync(seconds: 4);
                return peer.End?.Code;
            }
        });

    [Fact]
    public void Dialer_finds_the_leader_in_one_round() =>
        PlayedPeer.Run(static async peer =>
        {
            peer.Rejection = static address => address == "c:1" ? null : new(CallCode.FailedPrecondition, "a follower");

            await peer.BeDialedAsync("a", Open, "a:1", "b:1", "c:1");
            await peer.PassAsync(seconds: 0.2);
            await peer.SendAsync(new PeerRequest(ResourceUrls.Roots));

            Assert.Equal(["a:1", "b:1", "c:1"], peer.Dialed);
            Assert.Equal("ACTIVE", (await peer.PeeringAsync()).State);
        });

    /// <summary>Bug: the service stayed without instances, because a peer does not resend after a NACK.</summary>
    [Fact]
    public void Stream_restarts_when_the_state_has_room_for_a_rejected_import() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            peer.Server.LimitState(1);
            var web = new InstancesResource([ImportPlanTests.Instance("n1", "web")]);
            Assert.Contains("quota", await peer.OfferAsync("web", web), StringComparison.Ordinal);
            await peer.SendAsync(new PeerHeartbeat());
            Assert.Null(peer.End);

            peer.Server.LimitState(1 << 20);
            await peer.SendAsync(new PeerHeartbeat());

            Assert.Equal(CallCode.Unavailable, peer.End?.Code);
        });

    [Fact]
    public void Failing_dialer_backs_off_and_reports_the_address_and_the_time_of_the_first_failure() =>
        PlayedPeer.Run(static async peer =>
        {
            peer.Rejection = static address => new(CallCode.Unavailable, $"dial tcp {address}: connection refused");
            await peer.BeDialedAsync("a", Open, "a:1", "b:1");
            await peer.PassAsync(seconds: 1);
            var unreached = await peer.PeeringAsync();

            peer.Rejection = static address =>
                address == "a:1"
                    ? new(CallCode.PermissionDenied, "wrong\nsecret")
                    : new(CallCode.FailedPrecondition, "a follower");
            await peer.PassAsync(seconds: 60);

            var rejected = await peer.PeeringAsync();
            Assert.Equal(
                ("ESTABLISHING", "dial tcp a:1: connection refused"),
                (unreached.State, unreached.StreamStatus.Failure)
            );
            Assert.Equal(("FAILING", "a:1: wrong?secret"), (rejected.State, rejected.StreamStatus.Failure));
            Assert.NotNull(rejected.StreamStatus.FailingSince);
            Assert.Equal(unreached.StreamStatus.FailingSince, rejected.StreamStatus.FailingSince);
            Assert.InRange(peer.Dialed.Count, 2 * 7, 2 * 11);
        });
}
