using System.Collections.Concurrent;
using System.Net;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;

namespace Praetor.ServerCalls.Readers;

public enum ReadSubject
{
    Key,
    Prefix,
    Service,
}

/// <summary>What one client asks for; <see cref="ReaderEntry"/> describes the fields.</summary>
public readonly record struct ClientRead(
    ReadSubject Subject,
    ByteString Name,
    string Via,
    IPAddress? Client,
    string Program = ""
);

#pragma warning disable RS0030 // Each request reads the concurrent dictionary without a lock, and no protocol depends on its order.

/// <summary>
/// Records the reads that clients have recently sent to this agent. Thread-safe. A read that is repeated within a
/// second usually takes no lock.
/// </summary>
/// <param name="countMax">
/// Beyond this count, reads are dropped and the list is marked as incomplete. A read takes about 200 bytes, and at most
/// 1 KB.
/// </param>
public sealed class RecentReads(int countMax, TimeProvider time)
{
    // Longer names are not recorded.
    private const int NameLengthMax = 512;

    // Longer than a blocking query can wait.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(1);

    // Guards all changes of the fields below.
    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<ClientRead, LastRead> _reads = new(concurrencyLevel: 1, capacity: 0);
    private readonly LinkedList<ClientRead> _subscriptions = [];
    private volatile LastRead? _dropped;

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
            if (_reads.Count >= countMax && !_reads.ContainsKey(read))
            {
                MakeRoomLocked(now);
            }

            _reads[read] = new LastRead(now, isBlocking);
        }
    }

    /// <summary>
    /// Lists a subscription until the result is disposed. The stream limits bound the number of subscriptions.
    /// </summary>
    public IDisposable Hold(ClientRead read)
    {
        lock (_gate)
        {
            return new Held(this, _subscriptions.AddLast(read));
        }
    }

    /// <summary>The reads that cover a name, in any order and without their nodes.</summary>
    public ReaderList FindReaders(ReaderRequest request)
    {
        var now = time.GetUtcNow();
        var readers = _reads
            .Where(it => Covers(it.Key, request) && IsWithin(it.Value, Lifetime, now))
            .Select(static it => ToEntry(it.Key, it.Value))
            .ToList();
        lock (_gate)
        {
            readers.AddRange(
                _subscriptions
                    .Where(it => Covers(it, request))
                    .Distinct()
                    .Select(it => ToEntry(it, new(now, IsBlocking: true)))
            );
        }

        return new()
        {
            Complete = request.Name.Length <= NameLengthMax && !IsWithin(_dropped, Lifetime, now),
            Readers = readers,
        };
    }

    private static bool Covers(ClientRead read, ReaderRequest request) =>
        request.IsKey == (read.Subject != ReadSubject.Service)
        && (read.Subject == ReadSubject.Prefix ? request.Name.StartsWith(read.Name.Span) : request.Name == read.Name);

    private static ReaderEntry ToEntry(ClientRead read, LastRead last) =>
        new()
        {
            Via = read.Via,
            Address = read.Client?.Unmap().ToString() ?? "",
            Program = read.Program,
            Recursive = read.Subject == ReadSubject.Prefix,
            Name = read.Name,
            Time = GoTime.From(last.Time),
            Blocking = last.IsBlocking,
        };

    /// <summary>
    /// Drops the older half. If that includes an unexpired read, nothing new is recorded for a second, which bounds the
    /// cost of a flood.
    /// </summary>
    private void MakeRoomLocked(DateTimeOffset now)
    {
        foreach (var old in _reads.OrderByDescending(static it => it.Value.Time).Skip(countMax / 2).ToList())
        {
            _reads.TryRemove(old);
            _dropped = IsWithin(old.Value, Lifetime, now) ? old.Value with { Time = now } : _dropped;
        }
    }

    private static bool IsWithin(LastRead? last, TimeSpan span, DateTimeOffset now) =>
        last is not null && (now - last.Time).Duration() < span;

    private sealed record LastRead(DateTimeOffset Time, bool IsBlocking);

    private sealed class Held(RecentReads owner, LinkedListNode<ClientRead> node) : IDisposable
    {
        public void Dispose()
        {
            lock (owner._gate)
            {
                node.List?.Remove(node);
            }
        }
    }
}
