using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Tests.PeerStreams;
using Xunit;

namespace Praetor.Server.Tests.Peerings;

/// <summary>
/// A dialer has no ACL token and no client certificate, so two secrets are its only authentication: the establishment
/// secret in the peering token, and the stream secret that it receives in exchange.
/// </summary>
public sealed class PeeringSecretTests
{
    private const string Guessed = "11111111-2222-3333-4444-555555555555";

    [Theory]
    [InlineData("current", true)]
    [InlineData("empty", false)]
    [InlineData("guessed", false)]
    [InlineData("of a replaced token", false)]
    [InlineData("of another peering", false)]
    public void Only_the_current_establishment_secret_is_exchanged(string secret, bool isAccepted) =>
        PlayedPeer.Run(async peer =>
        {
            var replaced = await GenerateTokenAsync(peer, "b");
            var token = await GenerateTokenAsync(peer, "b");
            var secrets = new Dictionary<string, string>
            {
                ["current"] = token.EstablishmentSecret,
                ["empty"] = "",
                ["guessed"] = Guessed,
                ["of a replaced token"] = replaced.EstablishmentSecret,
                ["of another peering"] = (await GenerateTokenAsync(peer, "c")).EstablishmentSecret,
            };

            var result = await ExchangeAsync(peer, token with { EstablishmentSecret = secrets[secret] });

            Assert.Equal(isAccepted ? null : WellKnownErrors.WrongEstablishmentSecret, result.Error?.Text);
        });

    /// <summary>
    /// An attacker who finds a used peering token, for example in a log of a deployment, must not take over the
    /// peering.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Establishment_secret_is_exchanged_only_once(bool hasOpenedStream) =>
        PlayedPeer.Run(async peer =>
        {
            var token = await GenerateTokenAsync(peer, "b");
            var first = await ExchangeAsync(peer, token);
            if (hasOpenedStream)
            {
                await peer.DialAsync(new PeerOpen { PeerId = token.PeerID, Secret = first.Value.StreamSecret });
                await peer.PassAsync(seconds: 1);
            }

            var second = await ExchangeAsync(peer, token);

            Assert.Null(first.Error);
            Assert.Equal(WellKnownErrors.WrongEstablishmentSecret, second.Error?.Text);
        });

    [Theory]
    [InlineData("stream secret", true)]
    [InlineData("empty", false)]
    [InlineData("guessed", false)]
    [InlineData("truncated", false)]
    [InlineData("establishment secret", false)]
    [InlineData("of another peering", false)]
    public void Only_the_stream_secret_of_the_peering_opens_its_stream(string secret, bool isAccepted) =>
        PlayedPeer.Run(async peer =>
        {
            var token = await GenerateTokenAsync(peer, "b");
            var other = await GenerateTokenAsync(peer, "c");
            var streamSecret = (await ExchangeAsync(peer, token)).Value.StreamSecret;
            var secrets = new Dictionary<string, string>
            {
                ["stream secret"] = streamSecret,
                ["empty"] = "",
                ["guessed"] = Guessed,
                ["truncated"] = streamSecret[..^1],
                ["establishment secret"] = token.EstablishmentSecret,
                ["of another peering"] = (await ExchangeAsync(peer, other)).Value.StreamSecret,
            };

            await peer.DialAsync(
                new PeerOpen { PeerId = token.PeerID, Secret = secrets[secret] },
                new PeerRequest(ResourceUrls.Roots)
            );
            await peer.PassAsync(seconds: 1);

            Assert.Equal(isAccepted ? null : CallCode.PermissionDenied, peer.End?.Code);
            Assert.Equal(isAccepted, peer.Received.Exists(static it => it is not PeerStreamEnd));
        });

    [Fact]
    public void Token_with_an_invalid_external_address_is_generated_with_a_warning() =>
        PlayedPeer.Run(async peer =>
        {
            var generated = await peer.Server.CallAsync(
                PeeringMethods.GenerateToken,
                new() { PeerName = "b", ServerExternalAddresses = ["no-port"] }
            );

            Assert.NotEmpty(generated.PeeringToken);
            Assert.Contains(
                peer.Log.Lines,
                static it => it.Text.Contains("ServerExternalAddresses", StringComparison.Ordinal)
            );
        });

    private static async Task<PeeringToken> GenerateTokenAsync(PlayedPeer peer, string name)
    {
        var generated = await peer.Server.CallAsync(PeeringMethods.GenerateToken, new() { PeerName = name });
        return PeeringToken.Decode(generated.PeeringToken).Value;
    }

    private static ValueTask<RpcResult<ExchangedSecret>> ExchangeAsync(PlayedPeer peer, PeeringToken token) =>
        peer.Server.TryAsync(
            PeeringMethods.ExchangeSecret,
            new() { PeerID = token.PeerID, EstablishmentSecret = token.EstablishmentSecret }
        );
}
