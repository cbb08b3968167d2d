using Praetor.Foundation.Text;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Server.Peerings;

/// <summary>
/// Sends a peering token's secret to each of the acceptor's addresses, until one accepts or rejects it.
/// </summary>
/// <param name="dialer">Null in a server that dials no peers.</param>
/// <param name="peering">The dialer's record.</param>
/// <param name="secret">From the token.</param>
/// <param name="time">For the pauses and limits.</param>
internal sealed class SecretExchange(IPeerDialer? dialer, Peering peering, string secret, TimeProvider time)
{
    // The same times as in Consul. GatewayDelay lets the gateways learn about the new record.
    private static readonly TimeSpan GatewayDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan RepeatFor = TimeSpan.FromSeconds(3);

    // A cancelled attempt may have used up the token, so the timeout allows for a slow acceptor. An address that drops
    // all packets takes the whole timeout, and must not prevent attempts at the next addresses. The whole call stays
    // within an agent's timeout of 60 s.
    private static readonly TimeSpan AttemptMax = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan FirstAttemptsFor = TimeSpan.FromSeconds(18);

    // Limits error texts, because the peer controls them.
    private const int ReasonLengthMax = 1024;

    // The last failure at each address.
    private readonly OrderedDictionary<string, string> _failures = new(StringComparer.Ordinal);

    /// <summary>Returns the stream secret, or an error that describes the failure at each address.</summary>
    /// <param name="gateways">The local mesh gateways, which are tried first.</param>
    public async ValueTask<RpcResult<string>> RunAsync(IReadOnlyList<string> gateways)
    {
        if (dialer is null)
        {
            return PeeringRules.Disabled;
        }

        if (gateways.Count > 0)
        {
            await Task.Delay(GatewayDelay, time, CancellationToken.None);
        }

        return await TryAsync(dialer, gateways)
            ?? await TryAsync(dialer, PeerAddresses.ListForPeer(peering))
            ?? new RpcError(RpcErrorCode.NoResponse, MultiError.Format([.. _failures.Values]));
    }

    /// <summary>Returns null if no address has accepted or rejected the secret.</summary>
    private async ValueTask<RpcResult<string>?> TryAsync(IPeerDialer peers, IReadOnlyList<string> addresses)
    {
        var began = time.GetTimestamp();
        for (var attempt = 0; addresses.Count > 0 && MayBegin(attempt); attempt++)
        {
            var address = addresses[attempt % addresses.Count];
            var result = await CallDeadline.RunAsync(
                ended => CallAsync(peers, address, ended),
                AttemptMax,
                time,
                CancellationToken.None
            );
            if (result.Error is not { Kind: RpcErrorKind.Unavailable } failure)
            {
                return result;
            }

            _failures[address] =
                $"failed to exchange peering secret through address {GoQuote.Quote(address)}: {failure}";
            await Task.Delay(Pause, time, CancellationToken.None);
        }

        return default(RpcResult<string>?);

        bool MayBegin(int attempt) =>
            time.GetElapsedTime(began) < (attempt < addresses.Count ? FirstAttemptsFor : RepeatFor);
    }

    private async ValueTask<RpcResult<string>> CallAsync(IPeerDialer peers, string address, CancellationToken ended)
    {
        var target = PeerTarget.FromPeering(peering, address);
        var (given, status) = await peers.ExchangeSecretAsync(target, peering.PeerId, secret, ended);
        var reason = status.Text[..Math.Min(status.Text.Length, ReasonLengthMax)];

        // Accept only a UUID, because Consul servers cannot store a secret in another format.
        if (given is not null && Guid.TryParseExact(given, "D", out _))
        {
            return given;
        }

        if (status.Code == CallCode.PermissionDenied)
        {
            return new RpcError(RpcErrorCode.PeeringTokenRejected, $"a new peering token must be generated: {reason}");
        }

        return new RpcError(
            RpcErrorCode.NoResponse,
            given is null ? reason : "the secret in the response is not a UUID"
        );
    }
}
