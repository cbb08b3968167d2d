using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>
/// The keys of one stanza under <c>tls</c>. All stanzas declare the same keys, but validation rejects some keys in some
/// stanzas.
/// </summary>
internal sealed class TlsStanza
{
    public const string DefaultsPath = "tls.defaults";
    public const string RpcPath = "tls.internal_rpc";

    /// <param name="keys">The group that receives the keys.</param>
    /// <param name="path">The path of the stanza.</param>
    /// <param name="purpose">Names the protocol in the help texts.</param>
    public TlsStanza(KeyGroup keys, string path, string purpose)
    {
        static ConfigKey<T> Key<T>(ConfigKey<T> key) => key.Reloads().HasEffect();

        CAFile = Key(
            keys.Text($"{path}.ca_file", "", $"The PEM file with the CA certificates to trust for {purpose}.")
        );
        CADirectory = Key(
            keys.Text($"{path}.ca_path", "", $"The directory with the CA certificates to trust for {purpose}.")
        );
        CertificateFile = Key(
            keys.Text($"{path}.cert_file", "", $"The PEM file with the agent's certificate for {purpose}.")
        );
        KeyFile = Key(keys.Text($"{path}.key_file", "", $"The PEM file with the agent's private key for {purpose}."));
        MinVersion = Key(
            keys.Text(
                $"{path}.tls_min_version",
                "",
                $"The minimum TLS version for {purpose}: TLSv1_0 to TLSv1_3, or TLS_AUTO, which means TLSv1_2."
            )
        );
        CipherSuites = Key(
            keys.Text(
                $"{path}.tls_cipher_suites",
                "",
                $"A comma-separated list of the cipher suites that are allowed for {purpose}, with the names that Go "
                    + "uses. The list does not apply to TLS 1.3."
            )
        );
        VerifyIncoming = Key(
            keys.Bool(
                $"{path}.verify_incoming",
                false,
                $"Requires clients to present a certificate from a trusted CA (mTLS) for {purpose}."
            )
        );
        VerifyOutgoing = Key(keys.Bool($"{path}.verify_outgoing", false, DescribeVerifyOutgoing(path)));
        var hostname = $"{path}.verify_server_hostname";
        VerifyServerHostname = path switch
        {
            RpcPath => Key(
                keys.Bool(
                    hostname,
                    false,
                    $"Requires a server's certificate to have the name server.DATACENTER.DOMAIN for {purpose}. This stops "
                        + "a client agent from posing as a server."
                )
            ),
            DefaultsPath => Key(keys.Bool(hostname, false, $"The default for verify_server_hostname in {RpcPath}.")),
            _ => keys.Bool(
                    hostname,
                    false,
                    $"Rejected, as in Consul. This setting is valid only in {DefaultsPath} and {RpcPath}."
                )
                .Rejected(),
        };
        UseAutoCertificate = keys.Bool(
            $"{path}.use_auto_cert",
            false,
            "Uses the certificate from auto_encrypt for gRPC. This setting is valid only in tls.grpc."
        );
        UseAutoCertificate = path == "tls.grpc" ? UseAutoCertificate.HasEffect() : UseAutoCertificate;
    }

    public ConfigKey<string> CAFile { get; }

    public ConfigKey<string> CADirectory { get; }

    public ConfigKey<string> CertificateFile { get; }

    public ConfigKey<string> KeyFile { get; }

    public ConfigKey<string> MinVersion { get; }

    public ConfigKey<string> CipherSuites { get; }

    public ConfigKey<bool> VerifyIncoming { get; }

    public ConfigKey<bool> VerifyOutgoing { get; }

    public ConfigKey<bool> VerifyServerHostname { get; }

    public ConfigKey<bool> UseAutoCertificate { get; }

    private static string DescribeVerifyOutgoing(string path) =>
        path switch
        {
            RpcPath =>
                "Makes the agent connect to servers only with TLS, and verify their certificates. Requires ca_file "
                    + "or ca_path.",
            "tls.https" => "Does not affect any connection. If it is true, HTTPS must have ca_file or ca_path.",
            "tls.grpc" => "Rejected, as in Consul. This setting is not valid in this block.",
            _ => $"The default for verify_outgoing in {RpcPath} and tls.https.",
        };
}
