using System.Runtime.CompilerServices;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Guesses whether an object has been in a response before. Caching an encoding costs several times as much as writing it, and
/// a record from another agent's reply is usually written only once. A wrong guess costs only time. Thread-safe.
/// </summary>
internal static class Sightings
{
    // Enough for the lists that clients read in turn, at 16 KiB.
    private static readonly int[] Identities = new int[4096];

    /// <summary>Remembers the object, without keeping it alive.</summary>
    public static bool IsRepeated(object seen)
    {
        var identity = RuntimeHelpers.GetHashCode(seen);
        ref var slot = ref Identities[(uint)identity % Identities.Length];
        var isRepeated = slot == identity;
        slot = identity;
        return isRepeated;
    }
}
