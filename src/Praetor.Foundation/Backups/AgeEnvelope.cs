namespace Praetor.Foundation.Backups;

/// <summary>The header and the secrets of one new age file. Never encrypt two files with the same envelope.</summary>
/// <param name="Header">The header, which holds the file key in a form that only the recipient can read.</param>
/// <param name="FileKey">16 random bytes.</param>
/// <param name="Nonce">16 random bytes.</param>
public sealed record AgeEnvelope(byte[] Header, byte[] FileKey, byte[] Nonce);
