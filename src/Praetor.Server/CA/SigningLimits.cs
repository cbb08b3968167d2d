using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.CA;

/// <summary>
/// Limits the signing of leaf certificates, so that a root rotation does not overload the leader. The limit is
/// <c>CSRMaxPerSecond</c> if that is set, and otherwise <c>CSRMaxConcurrent</c>. This class is thread-safe.
/// </summary>
internal sealed class SigningLimits(TimeProvider time)
{
    // As in Consul. Small bursts are served, and agents retry the rejected requests at random times.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMilliseconds(500);
    private static readonly RpcError Rejection = new(RpcErrorCode.RateLimited, WellKnownErrors.SigningRateLimited);

    // Guards the field below.
    private readonly Lock _gate = new();
    private Limits? _limits;

    /// <summary>Runs the signing when the limits allow it.</summary>
    /// <param name="settings">The limits.</param>
    /// <param name="sign">Called at most once.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="CAException">The limits do not allow the signing within half a second.</exception>
    public async ValueTask<T> RunAsync<T>(
        CAProviderConfig settings,
        Func<ValueTask<T>> sign,
        CancellationToken cancellationToken
    )
    {
        var limits = GetOrCreateLimits(settings);
        if (limits.Rate is { } rate)
        {
            await Task.Delay(rate.TryReserve(WaitMax) ?? throw new CAException(Rejection), time, cancellationToken);
        }

        if (limits.Slots is not { } slots)
        {
            return await sign();
        }

        using var deadline = new ResettableTimeout(WaitMax, time, cancellationToken);
        try
        {
            await slots.AcquireAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            throw new CAException(Rejection);
        }

        try
        {
            return await sign();
        }
        finally
        {
            slots.Release();
        }
    }

    private Limits GetOrCreateLimits(CAProviderConfig settings)
    {
        var (rate, count) = (settings.CSRMaxPerSecond, settings.CSRMaxConcurrent);
        lock (_gate)
        {
            return _limits =
                _limits?.Settings.Equals((rate, count)) == true ? _limits
                : rate > 0 ? new((rate, count), new TokenBucket(rate, burst: 1, time), null)
                : new((rate, count), null, count > 0 ? new AsyncSlots(Math.Min(count, ushort.MaxValue)) : null);
        }
    }

    private sealed record Limits((double, int) Settings, TokenBucket? Rate, AsyncSlots? Slots);
}
