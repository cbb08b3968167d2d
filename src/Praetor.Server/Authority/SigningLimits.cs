using Praetor.Foundation.Limits;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.Authority;

/// <summary>
/// Keeps the signing of leaves from using up the leader after a rotation: by <c>CSRMaxPerSecond</c>, or else by <c>CSRMaxConcurrent</c>.
/// What they allow is shared by <see cref="FairPlaces"/>. From any thread.
/// </summary>
internal sealed class SigningLimits(TimeProvider time)
{
    // As in Consul: a few requests that come together are served, and agents retry the others at random times.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMilliseconds(500);
    private static readonly RpcError Refusal = new(RpcErrorKind.RateLimited, WellKnownErrors.SigningRateLimited);

    // Guards the field below.
    private readonly Lock _gate = new();
    private Limits? _limits;

    /// <summary>Runs the signing when the limits allow it.</summary>
    /// <param name="owners">The accessor of the caller's token, and the SPIFFE ID that it asks for.</param>
    /// <param name="settings">The limits.</param>
    /// <param name="sign">Called at most once.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="AuthorityException">They do not within half a second.</exception>
    public async ValueTask<T> RunAsync<T>(
        (string Token, string Identity) owners,
        CAProviderConfig settings,
        Func<ValueTask<T>> sign,
        CancellationToken cancellationToken
    )
    {
        if (LimitsOf(settings) is not { Places: { } places, Rate: var rate })
        {
            return await sign();
        }

        using var deadline = new CancellationTokenSource(WaitMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        if (!await places.TryAcquireAsync(owners.Token, owners.Identity, ended.Token))
        {
            throw new AuthorityException(Refusal);
        }

        try
        {
            if (rate is null)
            {
                return await sign();
            }

            // Only the holder of the one place waits for the rate, so that the order of the others is still open.
            await Task.Delay(
                rate.TryReserve(WaitMax) ?? throw new AuthorityException(Refusal),
                time,
                cancellationToken
            );
        }
        finally
        {
            places.Release();
        }

        return await sign();
    }

    private Limits LimitsOf(CAProviderConfig settings)
    {
        var (rate, count) = (settings.CSRMaxPerSecond, settings.CSRMaxConcurrent);
        lock (_gate)
        {
            return _limits =
                _limits?.Settings.Equals((rate, count)) == true ? _limits
                : rate > 0 ? new((rate, count), new TokenBucket(rate, burst: 1, time), new FairPlaces(1))
                : new((rate, count), null, count > 0 ? new FairPlaces(count) : null);
        }
    }

    private sealed record Limits((double, int) Settings, TokenBucket? Rate, FairPlaces? Places);
}
