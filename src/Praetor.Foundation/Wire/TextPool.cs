using System.Text;

namespace Praetor.Foundation.Wire;

/// <summary>
/// Interns short strings on a best-effort basis. The catalog repeats node names, service names, statuses, tags and
/// metadata keys, and thousands of instances would each keep a copy.
/// </summary>
/// <remarks>
/// Each thread has its own table, so no lock is needed. A new string replaces the old one in its slot, which bounds the
/// size. Secrets are UUIDs, which are too long to be pooled.
/// </remarks>
public static class TextPool
{
    /// <summary>Must be a power of two. This is enough for a large catalog, and takes 8 KB per thread.</summary>
    private const int Slots = 1024;

    /// <summary>Longer strings rarely repeat.</summary>
    private const int LengthMax = 32;

    [ThreadStatic]
    private static string?[]? Pooled;

    /// <summary>Decodes UTF-8. Invalid bytes become U+FFFD.</summary>
    public static string Get(ReadOnlySpan<byte> utf8)
    {
        if (utf8.IsEmpty)
        {
            return "";
        }

        if (utf8.Length > LengthMax)
        {
            return Encoding.UTF8.GetString(utf8);
        }

        ref var slot = ref (Pooled ??= new string?[Slots])[Hash(utf8) & (Slots - 1)];
        // Only ASCII is ever equal here; anything else is decoded again each time.
        return slot is not null && Ascii.Equals(utf8, slot) ? slot : slot = Encoding.UTF8.GetString(utf8);
    }

    // FNV-1a: enough for a cache, and a collision costs a string.
    private static uint Hash(ReadOnlySpan<byte> bytes)
    {
        var hash = 2166136261u;
        foreach (var b in bytes)
        {
            hash = (hash ^ b) * 16777619;
        }

        return hash ^ (hash >> 16);
    }
}
