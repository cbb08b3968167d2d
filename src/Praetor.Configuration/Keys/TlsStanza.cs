using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of one stanza under <c>tls</c>. All stanzas have the same ones; some are refused in some.</summary>
internal sealed class TlsStanza
{
    public const string DefaultsPath = "tls.defaults";
    public const string RpcPath = "tls.internal_rpc";

    /// <param name="keys">Where they are declared.</param>
    /// <param name="path">The path of the stanza.</param>
    /// <param name="purpose">What it is for, as the end of a sentence.</param>
    public TlsStanza(KeyGroup keys, string path, string purpose)
    {
        static ConfigKey<T> Key<T>(ConfigKey<T> key) => key.Reloads(ReloadPart.Tls).HasEffect();

        AuthorityFile = Key(keys.Text($"{path}.ca_file", "", $"File with the certificate authorities, for {purpose}."));
        AuthorityFolder = Key(
            keys.Text($"{path}.ca_path", "", $"Folder with the certificate authorities, for {purpose}.")
        );
        CertificateFile = Key(keys.Text($"{path}.cert_file", "", $"File with the certificate, for {purpose}."));
        KeyFile = Key(keys.Text($"{path}.key_file", "", $"File with the private key, for {purpose}."));
        MinVersion = Key(
            keys.Text(
                $"{path}.tls_min_version",
                "",
                $"Lowest TLS version, for {purpose}: TLS_AUTO, TLSv1_0 to TLSv1_3. TLS_AUTO is TLSv1_2."
            )
        );
        CipherSuites = Key(
            keys.Text(
                $"{path}.tls_cipher_suites",
                "",
                $"Cipher suites up to TLS 1.2 by Go name with commas between, for {purpose}."
            )
        );
        VerifyIncoming = Key(
            keys.Bool($"{path}.verify_incoming", false, $"Require a certificate from clients, for {purpose}.")
        );
        VerifyOutgoing = Key(keys.Bool($"{path}.verify_outgoing", false, HelpOfVerifyOutgoing(path)));
        var hostname = $"{path}.verify_server_hostname";
        VerifyServerHostname = path switch
        {
            RpcPath => Key(
                keys.Bool(hostname, false, $"Expect servers to have certificates for their datacenter, for {purpose}.")
            ),
            DefaultsPath => Key(
                keys.Bool(
                    hostname,
                    false,
                    $"The value of verify_server_hostname in {RpcPath}, where that does not set it."
                )
            ),
            _ => keys.Bool(
                    hostname,
                    false,
                    $"Refused, as in Consul: the key is valid only in {DefaultsPath} and {RpcPath}."
                )
                .Refused(),
        };
        UseAutoCertificate = keys.Bool(
            $"{path}.use_auto_cert",
            false,
            $"Use the certificate made by auto_encrypt, for {purpose}."
        );
        UseAutoCertificate = path == "tls.grpc" ? UseAutoCertificate.HasEffect() : UseAutoCertificate;
    }

    public ConfigKey<string> AuthorityFile { get; }

    public ConfigKey<string> AuthorityFolder { get; }

    public ConfigKey<string> CertificateFile { get; }

    public ConfigKey<string> KeyFile { get; }

    public ConfigKey<string> MinVersion { get; }

    public ConfigKey<string> CipherSuites { get; }

    public ConfigKey<bool> VerifyIncoming { get; }

    public ConfigKey<bool> VerifyOutgoing { get; }

    public ConfigKey<bool> VerifyServerHostname { get; }

    public ConfigKey<bool> UseAutoCertificate { get; }

    private static string HelpOfVerifyOutgoing(string path) =>
        path switch
        {
            RpcPath => "Connect to servers only with TLS, and verify their certificates. Needs ca_file or ca_path.",
            "tls.https" => "Changes no connection. If it is set, HTTPS must have ca_file or ca_path.",
            "tls.grpc" => "Refused, as in Consul: the key is not valid in this stanza.",
            _ => $"The value of verify_outgoing in {RpcPath} and tls.https, where they do not set it.",
        };
}
