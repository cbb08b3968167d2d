using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Gossip encryption and TLS for checks.</summary>
public sealed partial record EncryptionConfig
{
    public static EncryptionConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Gossip key, base64 of 16, 24 or 32 bytes.</summary>
    public required string Key { get; init; }

    /// <summary>
    /// The paths of the two verification keys, if they are explicitly true. The operator then expects encrypted gossip.
    /// </summary>
    public required IReadOnlyList<string> VerificationKeysSet { get; init; }

    internal static EncryptionConfig Read(ConfigReader read) =>
        new(read)
        {
            Key = read.Get(EncryptionKeys.Key) is { Length: > 0 } own ? own : read.Get(MachineKeys.InitialGossipKey),
            VerificationKeysSet =
            [
                .. new[] { EncryptionKeys.VerifyIncoming, EncryptionKeys.VerifyOutgoing }
                    .Where(key => read.IsSet(key) && read.Get(key))
                    .Select(static key => key.Path),
            ],
        };
}
