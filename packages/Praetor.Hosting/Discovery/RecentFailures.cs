using System.Collections.Concurrent;

namespace Praetor.Hosting;

/// <summary>The addresses at which a connection has failed within the last 10 seconds.</summary>
internal sealed class RecentFailures(TimeProvider time)
{
    // A crashed instance stays in the catalog for up to 15 seconds, so about two requests try it.
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<Uri, long> _failed = new();
    private long _latest;

    public bool IsEmpty => Volatile.Read(ref _latest) is var latest && (latest == 0 || !IsRecent(latest));

    public bool Contains(Uri address) => _failed.TryGetValue(address, out var when) && IsRecent(when);

    public void Add(Uri address)
    {
        foreach (var old in _failed.Where(it => !IsRecent(it.Value)))
        {
            _failed.TryRemove(old);
        }

        Volatile.Write(ref _latest, _failed[address] = time.GetTimestamp());
    }

    private bool IsRecent(long timestamp) => time.GetElapsedTime(timestamp) < Duration;
}
