using System.Buffers.Binary;
using System.Text;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// Stores the term and the vote. The file is replaced atomically, so a crash never mixes old and new values. It
/// contains the magic "PRAETTRM", the term (u64), the length of the vote (i32, -1 for none), the vote in UTF-8, and a
/// CRC-32C of all preceding bytes.
/// </summary>
internal static class HardStateFile
{
    private const string Name = "term";
    private const int HeadBytes = 20;

    /// <summary>Whether there is a file, damaged or not. No crash can damage it.</summary>
    public static bool Exists(IDisk disk, string directory) => disk.FileExists($"{directory}/{Name}");

    /// <returns>Null if there is no such file, or a damaged one.</returns>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static HardState? Read(IDisk disk, string directory)
    {
        var path = $"{directory}/{Name}";
        if (!Exists(disk, directory))
        {
            return null;
        }

        using var file = disk.OpenRead(path);
        var bytes = new byte[Math.Min(file.Length, 64 << 10)];
        var read = bytes.AsSpan(0, file.ReadAt(0, bytes));
        if (read.Length < HeadBytes + 4 || !read.StartsWith("PRAETTRM"u8))
        {
            return null;
        }

        var length = BinaryPrimitives.ReadInt32LittleEndian(read[16..]);
        var end = HeadBytes + Math.Max(length, 0);
        if (
            length < -1
            || read.Length != end + 4
            || BinaryPrimitives.ReadUInt32LittleEndian(read[end..]) != Checksum.Compute(read[..end])
        )
        {
            return null;
        }

        return new HardState(
            new Term(BinaryPrimitives.ReadUInt64LittleEndian(read[8..])),
            length < 0 ? null : new ServerId(Encoding.UTF8.GetString(read[HeadBytes..end]))
        );
    }

    /// <summary>Completes when the pair is durable.</summary>
    public static async ValueTask WriteAsync(IDisk disk, string directory, HardState state)
    {
        var vote = state.Vote is { } id ? Encoding.UTF8.GetBytes(id.Value) : null;
        var bytes = new byte[HeadBytes + (vote?.Length ?? 0) + 4];
        "PRAETTRM"u8.CopyTo(bytes);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(8), state.Term.Value);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(16), vote?.Length ?? -1);
        vote?.CopyTo(bytes, HeadBytes);
        BinaryPrimitives.WriteUInt32LittleEndian(
            bytes.AsSpan(bytes.Length - 4),
            Checksum.Compute(bytes.AsSpan(0, bytes.Length - 4))
        );

        await ReplacedFile.WriteAsync(disk, $"{directory}/{Name}", bytes);
    }
}
