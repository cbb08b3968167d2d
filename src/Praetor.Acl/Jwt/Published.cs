using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A document that a provider publishes. It is fetched when first needed, when it is old, and when a caller finds it
/// outdated. Callers share one fetch, and the last document stays in use while the provider fails.
/// </summary>
/// <param name="fetch">
/// Has no cancellation token, because one client's disconnect must not cancel a shared fetch.
/// </param>
/// <param name="time">Measures the age.</param>
/// <param name="logger">Gets a warning while an old document stays in use.</param>
public sealed partial class Published<T>(Func<Task<T>> fetch, TimeProvider time, ILogger logger)
    where T : class
{
    // Anyone can trigger a fetch by sending a token with an unknown key. The limit protects the provider, and delays a
    // new key by at most ten seconds.
    private const int FetchesPerWindowMax = 3;
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    // While the provider fails, one login in this time waits for a retry, and the others use the old document. With a
    // retry in the background, the first login after a quiet day would be checked with old keys although the provider
    // has long recovered.
    private static readonly TimeSpan RetryPause = TimeSpan.FromMinutes(1);

    // Guards writes to the fields below.
    private readonly AsyncSlots _fetching = new(1);
    private volatile Attempt _last = new(null, 0, "");
    private long _windowStart = time.GetTimestamp();
    private int _fetchesInWindow;
    private long _triedAt;
    private long? _warnedAt;

    /// <summary>How long a key that the provider has withdrawn is still trusted.</summary>
    public TimeSpan AgeMax { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Tests the cached document. If the test fails, tries to refresh the document and tests the new one.
    /// </summary>
    /// <exception cref="AuthMethodException">No fetch has succeeded yet.</exception>
    public async Task<bool> SatisfiesAsync(Func<T, bool> condition, CancellationToken cancellationToken)
    {
        var known = await GetAsync(cancellationToken);
        return condition(known)
            || (await RefreshAsync(cancellationToken) is var newest && newest != known && condition(newest));
    }

    /// <exception cref="AuthMethodException">No fetch has succeeded yet.</exception>
    public async Task<T> GetAsync(CancellationToken cancellationToken) =>
        _last is { Document: { } document } last && !IsFetchDue(last)
            ? document
            : await RefreshAsync(cancellationToken);

    private bool IsFetchDue(Attempt last) =>
        time.GetElapsedTime(last.FetchedAt) >= AgeMax
        && (last.Failure.Length == 0 || time.GetElapsedTime(Volatile.Read(ref _triedAt)) >= RetryPause);

    /// <summary>Fetches the document if the rate limit allows it, and returns the newest known version.</summary>
    /// <exception cref="AuthMethodException">No fetch has succeeded yet.</exception>
    public async Task<T> RefreshAsync(CancellationToken cancellationToken)
    {
        var seen = _last;
        await _fetching.AcquireAsync(cancellationToken);
        try
        {
            if (ReferenceEquals(seen, _last) && TryCountFetch())
            {
                Volatile.Write(ref _triedAt, time.GetTimestamp());
                _last = new Attempt(await fetch(), time.GetTimestamp(), "");
            }
        }
        catch (AuthMethodException failure)
        {
            _last = seen with { Failure = failure.Message };
            Warn(_last);
        }
        finally
        {
            _fetching.Release();
        }

        var last = _last;
        return last.Document ?? throw new AuthMethodException(last.Failure) { IsTemporary = true };
    }

    private bool TryCountFetch()
    {
        if (time.GetElapsedTime(_windowStart) >= Window)
        {
            (_windowStart, _fetchesInWindow) = (time.GetTimestamp(), 0);
        }

        return ++_fetchesInWindow <= FetchesPerWindowMax;
    }

    private void Warn(Attempt failed)
    {
        // Without a document the login fails with this error.
        if (failed.Document is not null && (_warnedAt is not { } at || time.GetElapsedTime(at) >= RetryPause))
        {
            _warnedAt = time.GetTimestamp();
            LogProviderFailed(logger, (long)time.GetElapsedTime(failed.FetchedAt).TotalMinutes, failed.Failure);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to refresh data from an identity provider. The data that it last published is still trusted: "
            + "age={Minutes}m error={Error}"
    )]
    private static partial void LogProviderFailed(ILogger logger, long minutes, string error);

    private sealed record Attempt(T? Document, long FetchedAt, string Failure);
}
