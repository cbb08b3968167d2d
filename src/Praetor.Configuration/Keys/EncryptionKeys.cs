using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>Gossip encryption and TLS for checks.</summary>
internal static class EncryptionKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Key = Keys.Text(
            "encrypt",
            "",
            "The gossip encryption key: 16, 24 or 32 bytes in base64. Generate a key with praetor keygen."
        )
        .Flag("encrypt")
        .Secret()
        .HasEffect();

    [Setting<EncryptionConfig>]
    public static readonly ConfigKey<bool> VerifyIncoming = Keys.Bool(
            "encrypt_verify_incoming",
            true,
            "Rejects unencrypted gossip. Set it to false only while you enable encryption in a running cluster."
        )
        .HasEffect();

    [Setting<EncryptionConfig>]
    public static readonly ConfigKey<bool> VerifyOutgoing = Keys.Bool(
            "encrypt_verify_outgoing",
            true,
            "Encrypts outgoing gossip. Set it to false only while you enable encryption in a running cluster."
        )
        .HasEffect();

    [Setting<EncryptionConfig>]
    public static readonly ConfigKey<bool> DisableKeyringFile = Keys.Bool(
            "disable_keyring_file",
            false,
            "Stops the agent from saving the gossip encryption keys in data_dir. Changes to the keyring are then "
                + "lost at a restart."
        )
        .Flag("disable-keyring-file")
        .InDev(true)
        .HasEffect();

    [Setting<EncryptionConfig>]
    public static readonly ConfigKey<bool> EnableTlsForChecks = Keys.Bool(
            "enable_agent_tls_for_checks",
            false,
            "Makes health checks use the certificate and the CA certificates of tls.internal_rpc."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
