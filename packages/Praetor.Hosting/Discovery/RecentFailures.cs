using System.Collections.Concurrent;

namespace Praetor.Hosting;

/// <summary>Keeps the record of each address while the lists of instances change.</summary>
internal sealed class RecentFailures(TimeProvider time)
{
    private readonly ConcurrentDictionary<Uri, InstanceRecord> _records = new();

    public InstanceRecord[] GetRecords(IEnumerable<Uri> addresses)
    {
        foreach (var old in _records.Where(it => it.Value.IsIdle))
        {
            _records.TryRemove(old);
        }

        return [.. addresses.Select(address => _records.GetOrAdd(address, _ => new(time)))];
    }
}
