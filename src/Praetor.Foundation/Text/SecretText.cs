using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Praetor.Foundation.Text;

/// <summary>Compares what a caller presents with a secret.</summary>
public static class SecretText
{
    /// <summary>
    /// Takes a time that does not depend on how many characters are right. Nothing matches a secret that is absent or
    /// empty.
    /// </summary>
    public static bool Matches(string presented, string? expected) =>
        expected is { Length: > 0 }
        && CryptographicOperations.FixedTimeEquals(
            MemoryMarshal.AsBytes(presented.AsSpan()),
            MemoryMarshal.AsBytes(expected.AsSpan())
        );
}
