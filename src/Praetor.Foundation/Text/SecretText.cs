using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Praetor.Foundation.Text;

/// <summary>Compares what a caller presents with a secret.</summary>
public static class SecretText
{
    /// <summary>Compares in constant time. A null or empty secret never matches.</summary>
    public static bool Matches(string presented, string? expected) =>
        expected is { Length: > 0 }
        && CryptographicOperations.FixedTimeEquals(
            MemoryMarshal.AsBytes(presented.AsSpan()),
            MemoryMarshal.AsBytes(expected.AsSpan())
        );
}
