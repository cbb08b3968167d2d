using System.Buffers;
using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;

namespace Praetor.Foundation.Archives;

/// <summary>
/// Reads and writes Consul's snapshot file, which is a gzip-compressed tar archive of exactly three files: meta.json,
/// state.bin and SHA256SUMS. The format is compatible with <c>consul snapshot</c> in both directions.
/// </summary>
public static class SnapshotArchive
{
    private const string MetaName = "meta.json";
    private const string StateName = "state.bin";
    private const string SumsName = "SHA256SUMS";

    // Two lines of less than 100 bytes.
    private const int SumsBytesMax = 4096;

    // Even the metadata of a thousand servers is far smaller.
    private const int MetaBytesMax = 1 << 20;

    private const int GzipHeaderBytes = 10;

    /// <summary>Writes a state and its metadata in the archive format of Consul's snapshots.</summary>
    /// <param name="meta">The snapshot's metadata, as JSON.</param>
    /// <param name="state">The state, read to its end.</param>
    /// <param name="stateBytes">How many bytes the state has.</param>
    /// <param name="output">Left open.</param>
    /// <param name="cancellationToken">Cancels the write, which leaves an incomplete archive.</param>
    public static async Task WriteAsync(
        byte[] meta,
        Stream state,
        long stateBytes,
        Stream output,
        CancellationToken cancellationToken
    )
    {
        await using var gzip = new GZipStream(output, CompressionLevel.Fastest, leaveOpen: true);
        await using var tar = new TarWriter(gzip, TarEntryFormat.Ustar, leaveOpen: true);
        await WriteMemberAsync(tar, MetaName, new MemoryStream(meta), cancellationToken);

        using var sum = SHA256.Create();
        await using (var summed = new CryptoStream(state, sum, CryptoStreamMode.Read, leaveOpen: true))
        {
            await WriteMemberAsync(tar, StateName, new SizedStream(summed, stateBytes), cancellationToken);
        }

        var sums = $"{Hex(SHA256.HashData(meta))}  {MetaName}\n{Hex(sum.Hash!)}  {StateName}\n"; // Not null: read to its end.
        await WriteMemberAsync(
            tar,
            SumsName,
            new MemoryStream(System.Text.Encoding.ASCII.GetBytes(sums)),
            cancellationToken
        );
    }

    /// <summary>Reads an archive and verifies its checksums.</summary>
    /// <param name="input">The archive, read to its end.</param>
    /// <param name="state">
    /// Receives the state. Use the state only after this method has returned, because the checksums come last.
    /// </param>
    /// <param name="stateBytesMax">
    /// Limits the state's size, because a small archive can decompress to a huge one.
    /// </param>
    /// <param name="cancellationToken">Cancels the read.</param>
    /// <returns>The snapshot's metadata, as JSON.</returns>
    /// <exception cref="SnapshotArchiveException">The input is not an archive, or is damaged.</exception>
    public static async Task<byte[]> ReadAsync(
        Stream input,
        Stream state,
        long stateBytesMax,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var header = await ReadGzipHeaderAsync(input, cancellationToken);
            await using var archive = new PrefixedStream(header, input);
            await using var gzip = new WholeGzipStream(archive);
            await using var tar = new TarReader(gzip, leaveOpen: true);
            var meta = await ReadMembersAsync(tar, state, stateBytesMax, cancellationToken);
            await CheckEndAsync(gzip, cancellationToken);
            return meta;
        }
        catch (InvalidDataException damaged)
        {
            throw new SnapshotArchiveException($"failed to decompress snapshot: {damaged.Message}", damaged);
        }
        catch (Exception damaged)
            when (damaged
                    is EndOfStreamException
                        or FormatException
                        or NotSupportedException
                        or OverflowException
                        or ArgumentOutOfRangeException
            )
        {
            // .NET's tar reader can throw any of these exceptions for a malformed header.
            throw new SnapshotArchiveException(
                $"failed to read snapshot file: failed reading snapshot: {damaged.Message}",
                damaged
            );
        }
    }

    /// <summary>Checks the gzip header here, so that the errors have Consul's texts instead of .NET's.</summary>
    private static async Task<byte[]> ReadGzipHeaderAsync(Stream input, CancellationToken cancellationToken)
    {
        var header = new byte[GzipHeaderBytes];
        var read = await input.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false, cancellationToken);
        if (AgeReader.Magic.StartsWith(header))
        {
            throw new SnapshotArchiveException(
                "the backup is encrypted. First run `praetor snapshot decrypt BACKUP plain.snap < recovery.key`"
            );
        }

        var fault = read switch
        {
            0 => "EOF",
            < GzipHeaderBytes => "unexpected EOF",
            _ => header is [0x1f, 0x8b, 8, ..] ? null : "gzip: invalid header",
        };
        return fault is null ? header : throw new SnapshotArchiveException($"failed to decompress snapshot: {fault}");
    }

    private static async Task<byte[]> ReadMembersAsync(
        TarReader tar,
        Stream state,
        long stateBytesMax,
        CancellationToken cancellationToken
    )
    {
        byte[]? meta = null;
        string? sums = null;
        var found = new SortedDictionary<string, string>(StringComparer.Ordinal);
        while (await NextMemberAsync(tar, isFirst: found.Count == 0 && sums is null, cancellationToken) is { } member)
        {
            switch (member.Name)
            {
                case MetaName when !found.ContainsKey(MetaName):
                    meta = await ReadWholeAsync(member, MetaBytesMax, cancellationToken);
                    found[MetaName] = Hex(SHA256.HashData(meta));
                    break;
                case StateName when !found.ContainsKey(StateName):
                    found[StateName] = await CopyStateAsync(member, state, stateBytesMax, cancellationToken);
                    break;
                case SumsName when sums is null:
                    sums = System.Text.Encoding.ASCII.GetString(
                        await ReadWholeAsync(member, SumsBytesMax, cancellationToken)
                    );
                    break;
                default:
                    throw new SnapshotArchiveException(
                        $"failed to read snapshot file: unexpected file {GoQuote.Quote(member.Name)} in snapshot"
                    );
            }
        }

        CheckSums(sums ?? "", found);
        return meta!; // Not null: its checksum was there.
    }

    /// <summary>Treats empty input as a tar archive without members, as Go does. .NET would throw.</summary>
    private static async Task<TarEntry?> NextMemberAsync(
        TarReader tar,
        bool isFirst,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await tar.GetNextEntryAsync(copyData: false, cancellationToken);
        }
        catch (EndOfStreamException) when (isFirst)
        {
            return null;
        }
    }

    /// <summary>A tar ends with blocks of zeros, up to a whole record of them; nothing else may follow.</summary>
    private static async Task CheckEndAsync(Stream gzip, CancellationToken cancellationToken)
    {
        const int RecordBytes = 10240;
        var buffer = new byte[RecordBytes];
        var zeros = 0;
        for (int read; (read = await gzip.ReadAsync(buffer, cancellationToken)) > 0; zeros += read)
        {
            if (zeros + read > RecordBytes || buffer.AsSpan(0, read).ContainsAnyExcept((byte)0))
            {
                throw new SnapshotArchiveException(
                    "failed to read snapshot file: unexpected data after the end of the archive"
                );
            }
        }
    }

    /// <summary>Checks that every file has a matching checksum, and that every checksum has a file.</summary>
    private static void CheckSums(string sums, SortedDictionary<string, string> found)
    {
        var seen = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var line in sums.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = line.Split(' ', 2, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            if (parts.Length != 2)
            {
                throw Integrity($"malformed line {GoQuote.Quote(line)}");
            }

            var name = parts[1];
            if (!found.TryGetValue(name, out var sum) && name is not (MetaName or StateName))
            {
                throw Integrity($"list missing hash for {GoQuote.Quote(name)}");
            }

            if (sum is not null && !sum.Equals(parts[0], StringComparison.OrdinalIgnoreCase))
            {
                throw Integrity($"hash check failed for {GoQuote.Quote(name)}");
            }

            seen.Add(name);
        }

        foreach (var name in (string[])[MetaName, StateName])
        {
            if (!seen.Contains(name) || !found.ContainsKey(name))
            {
                throw Integrity($"file missing for {GoQuote.Quote(name)}");
            }
        }
    }

    private static SnapshotArchiveException Integrity(string what) =>
        new($"failed to read snapshot file: failed checking integrity of snapshot: {what}");

    private static async Task WriteMemberAsync(
        TarWriter tar,
        string name,
        Stream content,
        CancellationToken cancellationToken
    ) =>
        await tar.WriteEntryAsync(
            new UstarTarEntry(TarEntryType.RegularFile, name)
            {
                Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                DataStream = content,
            },
            cancellationToken
        );

    private static async Task<byte[]> ReadWholeAsync(TarEntry member, int bytesMax, CancellationToken cancellationToken)
    {
        if (member.Length > bytesMax)
        {
            throw new SnapshotArchiveException(
                $"failed to read snapshot file: {member.Name} has {member.Length} bytes, more than the {bytesMax} it may have"
            );
        }

        var bytes = new byte[member.Length];
        if (member.DataStream is { } data)
        {
            await data.ReadExactlyAsync(bytes, cancellationToken);
        }

        return bytes;
    }

    private static async Task<string> CopyStateAsync(
        TarEntry member,
        Stream state,
        long bytesMax,
        CancellationToken cancellationToken
    )
    {
        if (member.Length > bytesMax)
        {
            throw new SnapshotArchiveException(
                $"failed to read snapshot file: {member.Name} has {member.Length} bytes, more than the {bytesMax} it may have"
            );
        }

        using var sum = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = ArrayPool<byte>.Shared.Rent(128 << 10);
        try
        {
            for (
                int read;
                member.DataStream is { } data && (read = await data.ReadAsync(buffer, cancellationToken)) > 0;

            )
            {
                sum.AppendData(buffer, 0, read);
                await state.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        return Hex(sum.GetHashAndReset());
    }

    private static string Hex(byte[] bytes) => Convert.ToHexStringLower(bytes);
}
