using System.Security.Cryptography;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Model.Recovery;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Recovery;

/// <summary>The header and the payload of encrypted backups. An end-to-end test runs the program age itself.</summary>
public sealed class AgeFileTests : IEntropy
{
    private const int Chunk = 64 << 10;
    private const int HeaderAndNonce = 168 + 16;

    // age-keygen made this key for the test, and age wrote the file for another recipient and for this key.
    private static readonly RecoveryKey Key = new(
        Convert.FromHexString("8e9fedc42b393100a5883bad0cfe700569e8a725db34ec0cf549669f674a3037"),
        ""
    );
    private static readonly byte[] FromAge = Convert.FromBase64String(
        "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBkSkNIa2FiZUJuVnhmUUVrVXdDT2RpRFduWWJncys4YjNFWFJLaEFUUGdnCnVqbXg1RFpRcWp1Zi9zVzdXWnM0U21wUWkyb0pOUkJNN29UQ0M3cmQ1ZzgKLT4gWDI1NTE5IFIyTnNhdjd0V1NKdlZ4TkplcWFJV0hxQkVzRmFsaTdaZ3pGMUJEWGxZUWcKdlhDbG5JMU40QzBJRUtJSEVicnZJQW1CdHBaa1loaGR3K0NvdFFIVEV2SQotLS0gV0xpTGhUbW1GRW5FSm1ua0ZIOHlTdTJJZWU3SmdlWlpxNXptYVIxU3BaRQqp/LisTjrXQZbiEBHvgsZz9vyoaV+1j3H5TFqXjGGA8FYR7zsV6tdFJQNFktUh"
    );

    private readonly Random _random = new(1);

    [Fact]
    public async Task File_and_identity_of_the_program_age_are_understood()
    {
        Assert.Equal("written by age"u8.ToArray(), await DecryptAsync(FromAge));
        Assert.Equal("AGE-SECRET-KEY-13607M3PT8YCSPFVG8WKSELNSQ4573FE9MV6WCR84F9NF7E62XQMS68Y7KP", Key.AgeIdentity);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 1)]
    [InlineData(Chunk, 1)]
    [InlineData(Chunk + 1, 2)]
    [InlineData(3 * Chunk, 3)]
    public async Task Plaintext_survives_at_each_boundary_of_a_chunk(int length, int chunks)
    {
        var plain = new byte[length];
        _random.NextBytes(plain);

        var file = await EncryptAsync(plain);

        Assert.Equal(HeaderAndNonce + length + 16 * chunks, file.Length);
        Assert.Equal(plain, await DecryptAsync(file));
    }

    [Fact]
    public async Task Every_changed_byte_and_every_truncation_is_rejected()
    {
        var file = await EncryptAsync([1, 2, 3]);
        for (var at = 0; at < file.Length; at++)
        {
            byte[] changed = [.. file];
            changed[at] ^= 1;
            await Assert.ThrowsAsync<SnapshotArchiveException>(() => DecryptAsync(changed));
            await Assert.ThrowsAsync<SnapshotArchiveException>(() => DecryptAsync(file[..at]));
        }
    }

    [Fact]
    public async Task Whole_chunks_cannot_be_removed_swapped_or_followed()
    {
        var file = await EncryptAsync(new byte[3 * Chunk]);
        var start = file[..HeaderAndNonce];
        var chunks = file[HeaderAndNonce..].Chunk(Chunk + 16).ToArray();

        byte[][] damaged =
        [
            [.. start, .. chunks[0], .. chunks[1]],
            [.. start, .. chunks[1], .. chunks[0], .. chunks[2]],
            [.. file, 0],
        ];

        foreach (var it in damaged)
        {
            await Assert.ThrowsAsync<SnapshotArchiveException>(() => DecryptAsync(it));
        }
    }

    [Fact]
    public void Another_key_is_told_from_damage()
    {
        var envelope = AgeHeader.Create(RecoveryKey.DerivePublicKey(SHA256.HashData("other"u8)), this);

        Assert.Equal(AgeOutcome.OtherKey, AgeHeader.Open(envelope.Header, Key, out _));
    }

    [Fact]
    public void Decoder_survives_fuzzing() =>
        DecoderFuzz.RunStreams<SnapshotArchiveException>([FromAge], DecryptAsync, bytesAllowed: 512 << 10);

    void IEntropy.Fill(Span<byte> bytes) => _random.NextBytes(bytes);

    private static async Task<byte[]> DecryptAsync(byte[] file)
    {
        using var input = new MemoryStream(file);
        using var output = new MemoryStream();
        await using var plain = await AgeReader.OpenAsync(
            input,
            static header =>
                AgeHeader.Open(header, Key, out var fileKey) == AgeOutcome.Opened
                    ? fileKey
                    : throw new SnapshotArchiveException("rejected"),
            allowsPlaintext: false,
            CancellationToken.None
        );
        await plain.CopyToAsync(output, CancellationToken.None);
        return output.ToArray();
    }

    private async Task<byte[]> EncryptAsync(byte[] plain)
    {
        using var output = new MemoryStream();
        await AgeEncryptingStream.EncryptAsync(
            AgeHeader.Create(Key.Public.PublicKey, this),
            output,
            it => it.WriteAsync(plain, CancellationToken.None).AsTask(),
            CancellationToken.None
        );
        return output.ToArray();
    }
}
