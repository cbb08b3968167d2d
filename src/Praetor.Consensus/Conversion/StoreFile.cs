using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Conversion;

/// <summary>Checked reads from a file of Consul, whose offsets and lengths may be damaged.</summary>
internal static class StoreFile
{
    // The largest entry that Consul's WAL stores. Consul splits commands into chunks of 512 KiB.
    private const int ValueBytesMax = 64 << 20;

    public static byte[] ReadExactly(this IDiskFile file, long offset, long length)
    {
        file.Require(length <= ValueBytesMax, "a value is too large", offset);
        file.Require(offset + length <= file.Length, "the file ends too early", offset);
        var bytes = new byte[length];
        file.Require(file.ReadAt(offset, bytes) == length, "the file ends too early", offset);
        return bytes;
    }

    /// <exception cref="InvalidDataException">The condition is false.</exception>
    public static void Require(this IDiskFile file, [DoesNotReturnIf(false)] bool condition, string fault, long offset)
    {
        if (!condition)
        {
            throw new InvalidDataException(
                $"{file.Path} is damaged or has an unknown format: {fault} at offset {offset}"
            );
        }
    }
}
