using Praetor.Gossip.Encryption;

namespace Praetor.Gossip.Wire;

/// <summary>
/// The layers around a pool's messages: label, compression, encryption. All its nodes must have the same label and
/// keys.
/// </summary>
public sealed record LayerOptions
{
    /// <summary>Keeps pools apart that share a network: at most 255 bytes; empty for none. Consul sets none.</summary>
    public byte[] Label { get; init; } = [];

    /// <summary>Whether to compress what we send. What we receive may be compressed either way.</summary>
    public bool IsCompressing { get; init; } = true;

    /// <summary>The keys; null if the pool is not encrypted.</summary>
    public Keyring? Keyring { get; init; }

    /// <summary>
    /// Whether unencrypted messages are rejected. False only while encryption is being enabled in a running pool.
    /// </summary>
    public bool VerifiesIncoming { get; init; } = true;

    /// <summary>Whether what we send is encrypted.</summary>
    public bool VerifiesOutgoing { get; init; } = true;

    /// <summary>0 for pools that use memberlist's protocol 1, otherwise 1.</summary>
    public byte EncryptionVersion { get; init; } = 1;
}
