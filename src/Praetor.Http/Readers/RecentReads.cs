using System.Collections.Concurrent;
using System.Net;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;

namespace Praetor.Http.Readers;

/// <summary>What one client asks for: a service, a key, or all keys with a prefix.</summary>
/// <param name="Client">Null for a Unix socket.</param>
internal readonly record struct ClientRead(
    AclResource Resource,
    ByteString Name,
    bool IsPrefix,
    IPAddress? Client,
    string Program
);

/// <summary>When a <see cref="ClientRead"/> was last sent, and whether as a blocking query.</summary>
internal sealed record LastRead(DateTimeOffset Time, bool IsBlocking);

/// <summary>The reads that clients have sent to this agent lately. From any thread; a read that is repeated takes no lock.</summary>
internal sealed class RecentReads(TimeProvider time)
{
    // Together at most 2 MB. Other reads are not recorded, and IsComplete says so.
    private const int CountMax = 2048;
    private const int NameLengthMax = 512;

    // Longer than a blocking query can wait.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(1);

    // Guards all changes of the fields below.
    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<ClientRead, LastRead> _reads = new(concurrencyLevel: 1, capacity: 0);
    private volatile LastRead? _dropped;

    /// <summary>Whether every read of a name is there.</summary>
    public bool IsComplete(ByteString name) =>
        name.Length <= NameLengthMax && !IsWithin(_dropped, Lifetime, time.GetUtcNow());

    public void Add(ClientRead read, bool isBlocking)
    {
        var now = time.GetUtcNow();
        var isSkipped = _reads.TryGetValue(read, out var last)
            ? IsWithin(last, Resolution, now) && (last.IsBlocking || !isBlocking)
            : read.Name.Length > NameLengthMax || IsWithin(_dropped, Resolution, now);
        if (isSkipped)
        {
            return;
        }

        lock (_gate)
        {
            if (_reads.ContainsKey(read) || MakeRoomLocked(now))
            {
                _reads[read] = new LastRead(now, isBlocking);
            }
            else
            {
                _dropped = new LastRead(now, isBlocking);
            }
        }
    }

    /// <summary>The reads that cover a name, the latest first.</summary>
    public List<KeyValuePair<ClientRead, LastRead>> Of(AclResource resource, ByteString name) =>
        [
            .. from it in _reads
            where it.Key.Resource == resource && IsWithin(it.Value, Lifetime, time.GetUtcNow())
            where it.Key.IsPrefix ? name.StartsWith(it.Key.Name.Span) : name == it.Key.Name
            orderby it.Value.Time descending
            select it,
        ];

    private bool MakeRoomLocked(DateTimeOffset now)
    {
        if (_reads.Count >= CountMax)
        {
            foreach (var expired in _reads.Where(it => !IsWithin(it.Value, Lifetime, now)))
            {
                _reads.TryRemove(expired);
            }
        }

        return _reads.Count < CountMax;
    }

    private static bool IsWithin(LastRead? last, TimeSpan span, DateTimeOffset now) =>
        last is not null && (now - last.Time).Duration() < span;
}
