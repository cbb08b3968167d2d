using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Gossip encryption and TLS for checks.</summary>
public sealed record EncryptionConfig
{
    public static EncryptionConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Gossip key, base64 of 16, 24 or 32 bytes.</summary>
    public required string Key { get; init; }

    /// <summary>Whether unencrypted gossip is rejected.</summary>
    public required bool VerifyIncoming { get; init; }

    /// <summary>Encrypt gossip that is sent.</summary>
    public required bool VerifyOutgoing { get; init; }

    /// <summary>
    /// The paths of the two verification keys, if they are explicitly true. The operator then expects encrypted gossip.
    /// </summary>
    public required IReadOnlyList<string> VerificationKeysSet { get; init; }

    /// <summary>Do not keep the gossip keys in data_dir.</summary>
    public required bool DisableKeyringFile { get; init; }

    /// <summary>Whether checks over TLS use the agent's certificate and CA certificates.</summary>
    public required bool EnableTlsForChecks { get; init; }

    internal static EncryptionConfig Read(ConfigReader read) =>
        new()
        {
            Key = read.Get(EncryptionKeys.Key) is { Length: > 0 } own ? own : read.Get(MachineKeys.InitialGossipKey),
            VerifyIncoming = read.Get(EncryptionKeys.VerifyIncoming),
            VerifyOutgoing = read.Get(EncryptionKeys.VerifyOutgoing),
            VerificationKeysSet =
            [
                .. new[] { EncryptionKeys.VerifyIncoming, EncryptionKeys.VerifyOutgoing }
                    .Where(key => read.IsSet(key) && read.Get(key))
                    .Select(static key => key.Path),
            ],
            DisableKeyringFile = read.Get(EncryptionKeys.DisableKeyringFile),
            EnableTlsForChecks = read.Get(EncryptionKeys.EnableTlsForChecks),
        };
}
