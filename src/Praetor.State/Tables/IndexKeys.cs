using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace Praetor.State.Tables;

/// <summary>
/// Adds a record's index keys, of which there may be any number. Each key is terminated, so that it is not a prefix of
/// another.
/// </summary>
internal delegate void KeysOfRecord<in T>(T record, ref IndexKeys keys);

/// <summary>
/// Collects the keys that an index has for one record. For the usual single key it allocates only that key.
/// </summary>
/// <param name="suffix">Appended to each key.</param>
internal struct IndexKeys(byte[] suffix)
{
    private byte[]? _first;
    private List<byte[]>? _all;

    /// <summary>The keys so far.</summary>
    [UnscopedRef]
    public readonly ReadOnlySpan<byte[]> All =>
        _all is not null ? CollectionsMarshal.AsSpan(_all)
        : _first is null ? []
        : new ReadOnlySpan<byte[]>(in _first);

    public readonly bool Contains(ReadOnlySpan<byte> wanted)
    {
        foreach (var key in All)
        {
            if (wanted.SequenceEqual(key))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Adds a key of names, as <see cref="Keys"/> makes them.</summary>
    public void Add(params ReadOnlySpan<string> names) => Add(Keys.In(stackalloc byte[KeyWriter.StackSize], names));

    /// <summary>Adds a key unless the record has it already, as when two hashes collide.</summary>
    public void Add(ReadOnlySpan<byte> key)
    {
        byte[] whole = [.. key, .. suffix];
        if (Contains(whole))
        {
            return;
        }

        if (_first is null)
        {
            _first = whole;
        }
        else
        {
            (_all ??= [_first]).Add(whole);
        }
    }
}
