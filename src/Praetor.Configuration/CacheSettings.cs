namespace Praetor.Configuration;

/// <summary>The rate limit for refreshing one cache entry.</summary>
/// <param name="FetchesPerSecond">The sustained rate (<c>cache.entry_fetch_rate</c>). Infinity means no limit.</param>
/// <param name="BurstMax">The burst size (<c>cache.entry_fetch_max_burst</c>).</param>
public readonly record struct CacheSettings(double FetchesPerSecond, int BurstMax);
