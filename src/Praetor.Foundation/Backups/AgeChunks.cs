using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Praetor.Foundation.Backups;

/// <summary>
/// Encrypts or decrypts the chunks of one age file in their order (https://age-encryption.org/v1, "Payload"). Each
/// chunk's nonce has its number and says whether it is the last chunk, so a reader notices reordering and truncation.
/// </summary>
public sealed class AgeChunks : IDisposable
{
    public const int NonceBytes = 16;
    public const int TagBytes = 16;

    internal const int PlainBytes = 64 << 10;

    private readonly ChaCha20Poly1305 _cipher;
    private readonly byte[] _nonce = new byte[12];
    private ulong _count;

    internal AgeChunks(byte[] fileKey, byte[] nonce) =>
        _cipher = CreateCipher(HKDF.DeriveKey(HashAlgorithmName.SHA256, fileKey, 32, nonce, [.. "payload"u8]));

    /// <exception cref="IOException">The system's cryptographic library lacks the algorithm.</exception>
    public static ChaCha20Poly1305 CreateCipher(byte[] key) =>
        ChaCha20Poly1305.IsSupported
            ? new ChaCha20Poly1305(key)
            : throw new IOException("this host's cryptographic library lacks ChaCha20-Poly1305, which age needs");

    public void Dispose() => _cipher.Dispose();

    /// <param name="chunk">The plaintext, followed by room for the tag. It is encrypted in place.</param>
    internal void Seal(Span<byte> chunk, bool isLast) =>
        _cipher.Encrypt(NextNonce(isLast), chunk[..^TagBytes], chunk[..^TagBytes], chunk[^TagBytes..]);

    /// <param name="chunk">The ciphertext with its tag. It is decrypted in place.</param>
    internal bool TryOpen(Span<byte> chunk, bool isLast)
    {
        // Only the file of an empty plaintext may have an empty chunk.
        if (chunk.Length < TagBytes || (chunk.Length == TagBytes && _count > 0))
        {
            return false;
        }

        try
        {
            _cipher.Decrypt(NextNonce(isLast), chunk[..^TagBytes], chunk[^TagBytes..], chunk[..^TagBytes]);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }

    private byte[] NextNonce(bool isLast)
    {
        BinaryPrimitives.WriteUInt64BigEndian(_nonce.AsSpan(3), _count++);
        _nonce[^1] = isLast ? (byte)1 : (byte)0;
        return _nonce;
    }
}
