using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Tests.Captures;
using Praetor.Foundation.Archives;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Consensus.Tests.Snapshots;

public sealed class SnapshotArchiveTests
{
    private static readonly byte[] Real = Capture.Bytes("full.snap");

    [Fact]
    public async Task A_real_archive_is_read()
    {
        var (meta, state) = await ReadAsync(Real);
        Assert.Equal("2-432-1795628933340", meta.Id);
        Assert.Equal((432UL, 2UL), (meta.Index.Value, meta.Term.Value));
        Assert.Equal(3, meta.Configuration.VoterCount);
        Assert.Equal(1UL, meta.ConfigurationIndex.Value);
        Assert.Equal(168_858, meta.Size);
        Assert.Equal(meta.Size, state.Length);
        Assert.Null(meta.Checksum);
    }

    [Fact]
    public async Task Rewritten_archive_has_the_same_files_in_the_same_order()
    {
        var (meta, state) = await ReadAsync(Real);
        var written = await WriteAsync(meta, state);
        var (theirs, ours) = (await MembersAsync(Real), await MembersAsync(written));
        Assert.Equal(["meta.json", "state.bin", "SHA256SUMS"], ours.Select(member => member.Name));
        Assert.Equal(theirs.Take(2).Select(Describe), ours.Take(2).Select(Describe));

        // Consul writes the sums in any order.
        Assert.Equal(Lines(theirs[2].Content), Lines(ours[2].Content));
        Assert.All(ours, member => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, member.Mode));
    }

    [Fact]
    public async Task Tar_and_sha256sum_agree_with_what_is_written()
    {
        var (meta, state) = await ReadAsync(Real);
        var directory = Directory.CreateTempSubdirectory("praetor-snapshot-");
        try
        {
            await File.WriteAllBytesAsync(Path.Combine(directory.FullName, "a.snap"), await WriteAsync(meta, state));
            await RunAsync(directory.FullName, "tar", "-xzf a.snap");
            await RunAsync(directory.FullName, "sha256sum", "--check --strict SHA256SUMS");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("state.bin", "hash check failed for \"state.bin\"")]
    [InlineData("meta.json", "hash check failed for \"meta.json\"")]
    public async Task File_with_a_wrong_checksum_is_rejected(string name, string because)
    {
        var members = await MembersAsync(Real);
        var content = members.Single(member => member.Name == name).Content;
        content[^3] ^= 1; // In meta.json the last digit of the size.
        await RejectedAsync(await PackAsync(members), because);
    }

    [Fact]
    public async Task Archive_with_an_extra_file_is_rejected()
    {
        var members = await MembersAsync(Real);
        await RejectedAsync(
            await PackAsync([.. members, new Member("x", [1], default)]),
            "unexpected file \"x\" in snapshot"
        );
        await RejectedAsync(await PackAsync([.. members, members[0]]), "unexpected file \"meta.json\" in snapshot");
    }

    [Theory]
    [InlineData(0, "file missing for \"meta.json\"")]
    [InlineData(1, "file missing for \"state.bin\"")]
    [InlineData(2, "file missing for \"meta.json\"")]
    public async Task Archive_with_a_missing_file_is_rejected(int missing, string because)
    {
        var members = await MembersAsync(Real);
        members.RemoveAt(missing);
        await RejectedAsync(await PackAsync(members), because);
    }

    [Fact]
    public async Task A_sum_for_an_unknown_file_is_rejected()
    {
        var members = await MembersAsync(Real);
        members[2] = members[2] with { Content = [.. members[2].Content, .. "00  other\n"u8] };
        await RejectedAsync(await PackAsync(members), "list missing hash for \"other\"");
    }

    [Fact]
    public async Task Data_after_the_end_of_the_archive_is_rejected()
    {
        var unpacked = new MemoryStream();
        await using (var gzip = new GZipStream(new MemoryStream(Real), CompressionMode.Decompress))
        {
            await gzip.CopyToAsync(unpacked);
        }

        unpacked.Write("more"u8);
        await RejectedAsync(Gzip(unpacked.ToArray()), "unexpected data after the end of the archive");
    }

    /// <summary>
    /// Bug: the leader adopted such an archive, followers rejected its snapshot, and no write was committed any more.
    /// </summary>
    [Fact]
    public async Task Index_that_leaves_no_room_for_further_entries_is_rejected()
    {
        var (meta, state) = await ReadAsync(Real);
        var archive = await WriteAsync(meta with { Index = new LogIndex(1UL << 62) }, state);
        await Assert.ThrowsAsync<SnapshotArchiveException>(() => ReadAsync(archive));
    }

    /// <summary>
    /// The last eight bytes are the checksum and the length, without which all members can still be unpacked.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(10_000)]
    public async Task An_archive_without_its_last_bytes_is_rejected(int missing) =>
        await RejectedAsync(Real[..^missing], "unexpected EOF");

    [Fact]
    public async Task A_wrong_checksum_of_gzip_is_rejected() =>
        await RejectedAsync([.. Real[..^8], (byte)(Real[^8] ^ 1), .. Real[^7..]], "failed to decompress snapshot");

    [Fact]
    public async Task Bytes_that_are_not_an_archive_are_rejected()
    {
        await RejectedAsync("not a snapshot at all"u8.ToArray(), "failed to decompress snapshot");
        await RejectedAsync([], "failed");
    }

    [Fact]
    public async Task A_state_larger_than_allowed_is_rejected_before_it_is_unpacked()
    {
        var failure = await Assert.ThrowsAsync<SnapshotArchiveException>(() =>
            SnapshotArchive.ReadAsync(new MemoryStream(Real), Stream.Null, 1000, CancellationToken.None)
        );
        Assert.Contains("more than the 1000 it may have", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task State_whose_size_differs_from_the_metadata_is_not_written()
    {
        var (meta, state) = await ReadAsync(Real);
        await Assert.ThrowsAsync<InvalidDataException>(() => WriteAsync(meta, state[..^1]));
        await Assert.ThrowsAsync<InvalidDataException>(() => WriteAsync(meta with { Size = meta.Size - 1 }, state));
    }

    [Fact]
    [FuzzTarget(typeof(SnapshotArchive))]
    public async Task Broken_compression_is_rejected() =>
        Fuzz([Gzip(await ShortTarAsync())], static archive => archive);

    /// <summary>The layers below the compression, whose checksum lets nothing through that is broken.</summary>
    [Fact]
    [FuzzTarget(typeof(SnapshotArchive))]
    public async Task Broken_archive_is_read_whole_or_rejected() => Fuzz([await ShortTarAsync()], Gzip);

    /// <summary>
    /// Consul's archive with only the beginning of its state: 100,000 rounds over the whole one take minutes.
    /// </summary>
    private static async Task<byte[]> ShortTarAsync()
    {
        var members = await MembersAsync(Real);
        members[1] = members[1] with { Content = members[1].Content[..2000] };
        members[2] = members[2] with { Content = ComputeSums(members[0], members[1]) };
        return await TarAsync(members);
    }

    private static byte[] ComputeSums(params Member[] members) =>
        Encoding.ASCII.GetBytes(
            string.Concat(
                members.Select(static it => $"{Convert.ToHexStringLower(SHA256.HashData(it.Content))}  {it.Name}\n")
            )
        );

    private static void Fuzz(byte[][] corpus, Func<byte[], byte[]> pack, [CallerMemberName] string test = "") =>
        DecoderFuzz.RunStreams<SnapshotArchiveException>(
            corpus,
            async bytes =>
            {
                var (meta, state) = await ReadAsync(pack(bytes));
                Assert.Equal("2-432-1795628933340", meta.Id);
                Assert.NotEmpty(state);
            },
            // The buffers of the compression.
            bytesAllowed: 1024 * 1024,
            test
        );

    private static async Task RejectedAsync(byte[] archive, string because)
    {
        var failure = await Assert.ThrowsAsync<SnapshotArchiveException>(() => ReadAsync(archive));
        Assert.Contains(because, failure.Message, StringComparison.Ordinal);
    }

    private static async Task<(SnapshotMeta Meta, byte[] State)> ReadAsync(byte[] archive)
    {
        var state = new MemoryStream();
        var meta = await SnapshotArchive.ReadAsync(new MemoryStream(archive), state, 1 << 30, CancellationToken.None);
        return (SnapshotMeta.FromArchive(meta), state.ToArray());
    }

    private static async Task<byte[]> WriteAsync(SnapshotMeta meta, byte[] state)
    {
        var output = new MemoryStream();
        await SnapshotArchive.WriteAsync(
            meta.ToArchive(),
            new MemoryStream(state),
            meta.Size,
            output,
            CancellationToken.None
        );
        return output.ToArray();
    }

    private static async Task<List<Member>> MembersAsync(byte[] archive)
    {
        await using var gzip = new GZipStream(new MemoryStream(archive), CompressionMode.Decompress);
        await using var tar = new TarReader(gzip);
        var members = new List<Member>();
        while (await tar.GetNextEntryAsync() is { } entry)
        {
            var content = new MemoryStream();
            await entry.DataStream!.CopyToAsync(content);
            members.Add(new Member(entry.Name, content.ToArray(), entry.Mode));
        }

        return members;
    }

    private static async Task<byte[]> PackAsync(IEnumerable<Member> members) => Gzip(await TarAsync(members));

    private static async Task<byte[]> TarAsync(IEnumerable<Member> members)
    {
        var output = new MemoryStream();
        await using (var tar = new TarWriter(output, TarEntryFormat.Ustar, leaveOpen: true))
        {
            foreach (var member in members)
            {
                var entry = new UstarTarEntry(TarEntryType.RegularFile, member.Name)
                {
                    DataStream = new MemoryStream(member.Content),
                };
                await tar.WriteEntryAsync(entry);
            }
        }

        return output.ToArray();
    }

    private static byte[] Gzip(byte[] bytes)
    {
        var output = new MemoryStream();
        using (var gzip = new GZipStream(output, CompressionLevel.Fastest, leaveOpen: true))
        {
            gzip.Write(bytes);
        }

        return output.ToArray();
    }

    private static async Task RunAsync(string directory, string program, string arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { WorkingDirectory = directory, RedirectStandardOutput = true }
        )!;
        await process.WaitForExitAsync();
        Assert.Equal(0, process.ExitCode);
    }

    private static (string, string) Describe(Member member) => (member.Name, Convert.ToBase64String(member.Content));

    private static IEnumerable<string> Lines(byte[] text) =>
        Encoding.ASCII.GetString(text).Split('\n').Order(StringComparer.Ordinal);

    private sealed record Member(string Name, byte[] Content, UnixFileMode Mode);
}
