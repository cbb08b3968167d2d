using System.Diagnostics.CodeAnalysis;
using Praetor.State.Store;

namespace Praetor.State.Watches;

/// <summary>The watch points of one tree: by key and by prefix. Guarded by the registry's lock.</summary>
internal sealed class WatchedTree
{
    private readonly Dictionary<byte[], WatchPoint> _keys = new(BytesComparer.Instance);

    // A tree that is changed in place: one walk finds all prefixes of a key, however many lengths the watchers have
    // chosen.
    private readonly RadixTreeBuilder _prefixes = new(default, stamp: 1);
    private readonly List<RadixLeaf> _found = [];

    public WatchPoint PointFor(WatchedRange range)
    {
        if (!range.IsPrefix)
        {
            return _keys.TryGetValue(range.Key, out var exact) ? exact : _keys[range.Key] = new WatchPoint(range);
        }

        if (_prefixes.Current.Find(range.Key)?.Value is not WatchPoint point)
        {
            point = new WatchPoint(range);
            _prefixes.Set(new RadixLeaf(range.Key, point));
        }

        return point;
    }

    public void Drop(WatchPoint point)
    {
        if (point.Range.IsPrefix)
        {
            _prefixes.Remove(point.Range.Key);
        }
        else
        {
            _keys.Remove(point.Range.Key);
        }
    }

    /// <summary>Adds the points that a change of the key concerns.</summary>
    public void Covering(ReadOnlySpan<byte> key, List<WatchPoint> points)
    {
        if (_keys.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out var exact))
        {
            points.Add(exact);
        }

        _prefixes.Current.CollectAddPrefixes(key, _found);
        foreach (var leaf in _found)
        {
            points.Add((WatchPoint)leaf.Value);
        }

        _found.Clear();
    }

    public void All(List<WatchPoint> points)
    {
        points.AddRange(_keys.Values);
        foreach (var leaf in _prefixes.Current.Prefix([]))
        {
            points.Add((WatchPoint)leaf.Value);
        }
    }

    private sealed class BytesComparer
        : IEqualityComparer<byte[]>,
            IAlternateEqualityComparer<ReadOnlySpan<byte>, byte[]>
    {
        public static readonly BytesComparer Instance = new();

        public bool Equals(byte[]? x, byte[]? y) => x.AsSpan().SequenceEqual(y);

        public int GetHashCode([DisallowNull] byte[] obj) => GetHashCode(obj.AsSpan());

        public byte[] Create(ReadOnlySpan<byte> alternate) => alternate.ToArray();

        public bool Equals(ReadOnlySpan<byte> alternate, byte[] other) => alternate.SequenceEqual(other);

        public int GetHashCode(ReadOnlySpan<byte> alternate)
        {
            // Seeded per process, so that clients cannot choose keys that collide. The order of a dictionary's entries
            // does not depend on it.
            var hash = new HashCode();
            hash.AddBytes(alternate);
            return hash.ToHashCode();
        }
    }
}
