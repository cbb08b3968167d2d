using System.Buffers.Binary;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Praetor.Consensus.Snapshots;

/// <summary>
/// CRC-64 with the ECMA polynomial, reflected, as Go's hash/crc64 computes it (also known as CRC-64/XZ). The
/// framework's Crc64 is the unreflected one.
/// </summary>
internal sealed class Crc64
{
    private const ulong Polynomial = 0xC96C5795D7870F42;
    private const int BlockBytes = 16;

    // Slicing-by-8 processes eight bytes at once. Table n is for a byte that n more bytes follow.
    private static readonly ulong[][] Tables = MakeTables();

    // x^191 and x^127 modulo the polynomial: they move the two halves of a block of 16 bytes on to the next block.
    private static readonly Vector128<ulong> Folding = Vector128.Create(
        AfterZeros(1UL << 63, 191),
        AfterZeros(1UL << 63, 127)
    );

    private ulong _value = ulong.MaxValue;

    public ulong Value => ~_value;

    public void Append(ReadOnlySpan<byte> bytes) =>
        AppendByTables(Pclmulqdq.IsSupported && bytes.Length >= 2 * BlockBytes ? Fold(bytes) : bytes);

    /// <summary>
    /// Appends all whole blocks by reducing them to one with the same checksum, and returns the other bytes. See Gopal
    /// et al., "Fast CRC Computation for Generic Polynomials Using PCLMULQDQ Instruction".
    /// </summary>
    private ReadOnlySpan<byte> Fold(ReadOnlySpan<byte> bytes)
    {
        var sum = Vector128.Create(bytes).AsUInt64() ^ Vector128.CreateScalar(_value);
        for (bytes = bytes[BlockBytes..]; bytes.Length >= BlockBytes; bytes = bytes[BlockBytes..])
        {
            sum =
                Pclmulqdq.CarrylessMultiply(sum, Folding, 0x00)
                ^ Pclmulqdq.CarrylessMultiply(sum, Folding, 0x11)
                ^ Vector128.Create(bytes).AsUInt64();
        }

        Span<byte> block = stackalloc byte[BlockBytes];
        sum.AsByte().CopyTo(block);
        _value = 0;
        AppendByTables(block);
        return bytes;
    }

    private void AppendByTables(ReadOnlySpan<byte> bytes)
    {
        var value = _value;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            var rest = value ^ BinaryPrimitives.ReadUInt64LittleEndian(bytes);
            value = 0;
            for (var table = sizeof(ulong) - 1; table >= 0; table--, rest >>= 8)
            {
                value ^= Tables[table][(byte)rest];
            }
        }

        foreach (var single in bytes)
        {
            value = Tables[0][(byte)(value ^ single)] ^ (value >> 8);
        }

        _value = value;
    }

    private static ulong[][] MakeTables()
    {
        var tables = new ulong[sizeof(ulong)][];
        tables[0] = [.. Enumerable.Range(0, 256).Select(static at => AfterZeros((ulong)at, 8))];
        for (var at = 1; at < tables.Length; at++)
        {
            var first = tables[0];
            tables[at] = [.. tables[at - 1].Select(before => first[(byte)before] ^ (before >> 8))];
        }

        return tables;
    }

    private static ulong AfterZeros(ulong value, int bits)
    {
        for (; bits > 0; bits--)
        {
            value = (value & 1) == 1 ? (value >> 1) ^ Polynomial : value >> 1;
        }

        return value;
    }
}
