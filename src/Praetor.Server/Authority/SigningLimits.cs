using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Server.Authority;

/// <summary>
/// Keeps the signing of leaves from using up the leader after a rotation: by <c>CSRMaxPerSecond</c>, or else by <c>CSRMaxConcurrent</c>.
/// From any thread.
/// </summary>
internal sealed class SigningLimits(TimeProvider time)
{
    // Each place costs memory, and no machine signs more at once.
    private const int ConcurrentMax = 4096;

    // A third of what waits at the default rate, so that one token cannot keep the others from their leaves.
    private const int PerTokenMax = 8;

    // As in Consul: a few requests that come together are served, and agents retry the others at random times.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMilliseconds(500);
    private static readonly RpcError Refusal = new(RpcErrorKind.RateLimited, WellKnownErrors.SigningRateLimited);

    private readonly ClientCounts<string> _byAccessor = new();

    // Guards the field below.
    private readonly Lock _gate = new();
    private Limits? _limits;

    /// <summary>Runs the signing when the limits allow it.</summary>
    /// <exception cref="AuthorityException">They do not within half a second, or the caller has too many requests under way.</exception>
    public async ValueTask<T> RunAsync<T>(
        Authorizer caller,
        CAProviderConfig settings,
        Func<ValueTask<T>> sign,
        CancellationToken cancellationToken
    )
    {
        var isLimited = !caller.AllowsEverything && (settings.CSRMaxPerSecond > 0 || settings.CSRMaxConcurrent > 0);
        if (!_byAccessor.TryEnter(caller.AccessorId, isLimited ? PerTokenMax : 0))
        {
            throw new AuthorityException(Refusal);
        }

        try
        {
            return await RunWithinLimitsAsync(settings, sign, cancellationToken);
        }
        finally
        {
            _byAccessor.Leave(caller.AccessorId);
        }
    }

    private async ValueTask<T> RunWithinLimitsAsync<T>(
        CAProviderConfig settings,
        Func<ValueTask<T>> sign,
        CancellationToken cancellationToken
    )
    {
        var limits = LimitsOf(settings);
        if (limits.Rate is { } rate)
        {
            await Task.Delay(
                rate.TryReserve(WaitMax) ?? throw new AuthorityException(Refusal),
                time,
                cancellationToken
            );
        }

        if (limits.Places is not { } places)
        {
            return await sign();
        }

        await AcquireAsync(places, cancellationToken);
        try
        {
            return await sign();
        }
        finally
        {
            places.Release();
        }
    }

    private Limits LimitsOf(CAProviderConfig settings)
    {
        var (rate, count) = (settings.CSRMaxPerSecond, Math.Min(settings.CSRMaxConcurrent, ConcurrentMax));
        lock (_gate)
        {
            return _limits =
                _limits?.Settings.Equals((rate, count)) == true ? _limits
                : rate > 0 ? new((rate, count), new TokenBucket(rate, burst: 1, time), null)
                : new((rate, count), null, count > 0 ? new AsyncSlots(count) : null);
        }
    }

    private async ValueTask AcquireAsync(AsyncSlots places, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(WaitMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            await places.AcquireAsync(ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AuthorityException(Refusal);
        }
    }

    private sealed record Limits((double, int) Settings, TokenBucket? Rate, AsyncSlots? Places);
}
