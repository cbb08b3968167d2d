using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Build;

/// <summary>Validates the keys under <c>tls</c>. The files are checked later, when they are loaded.</summary>
internal static class TlsChecks
{
    public static IEnumerable<ConfigProblem> All(AgentConfig config)
    {
        var raw = config.Raw;
        foreach (var stanza in new[] { TlsKeys.Defaults, TlsKeys.Rpc, TlsKeys.Https, TlsKeys.Grpc })
        {
            var (version, suites) = (stanza.MinVersion, stanza.CipherSuites);
            var wanted = raw.Get(version);
            if (wanted is not ("" or "TLS_AUTO" or "TLSv1_0" or "TLSv1_1" or "TLSv1_2" or "TLSv1_3"))
            {
                yield return new($"{version.Path}: invalid TLS version: {GoQuote.Quote(wanted)}", version.Path);
            }

            if (wanted == "TLSv1_3" && raw.Get(suites).Length > 0)
            {
                yield return new($"{suites.Path}: TLS 1.3 cipher suites are not configurable", suites.Path);
            }

            TlsBuild.CipherSuites(raw.Get(suites), out var unknown);
            if (unknown.Length > 0)
            {
                yield return new($"{suites.Path}: invalid TLS cipher suite: {GoQuote.Quote(unknown)}", suites.Path);
            }
        }

        if (raw.Has(TlsKeys.Grpc.VerifyOutgoing))
        {
            yield return new("verify_outgoing is not valid in the tls.grpc stanza", TlsKeys.Grpc.VerifyOutgoing.Path);
        }

        foreach (var stanza in new[] { TlsKeys.Https, TlsKeys.Grpc })
        {
            if (raw.Has(stanza.VerifyServerHostname))
            {
                yield return new(
                    "verify_server_hostname is only valid in the tls.defaults or tls.internal_rpc stanza",
                    stanza.VerifyServerHostname.Path
                );
            }
        }

        foreach (var stanza in new[] { TlsKeys.Defaults, TlsKeys.Rpc, TlsKeys.Https })
        {
            if (raw.Has(stanza.UseAutoCertificate))
            {
                yield return new("use_auto_cert is only valid in the tls.grpc stanza", stanza.UseAutoCertificate.Path);
            }
        }
    }

    public static IEnumerable<string> Warn(AgentConfig config)
    {
        var tls = config.Tls;
        foreach (var (name, it) in new[] { ("internal_rpc", tls.Rpc), ("https", tls.Https), ("grpc", tls.Grpc) })
        {
            if (!it.HasCertificate && it.CertificateFile.Length + it.KeyFile.Length > 0)
            {
                yield return $"tls.{name} loads no certificate, because only one of cert_file and key_file is set";
            }
        }

        // Older releases of Consul served TLS on ports.grpc if the agent had a certificate.
        if (tls.Grpc.HasCertificate && config.Raw.Get(PortsKeys.Grpc) > 0 && !config.Raw.Has(PortsKeys.GrpcTls))
        {
            yield return "ports.grpc does not use TLS, although the agent has a certificate. Set ports.grpc_tls to a port for TLS, or to -1";
        }
    }
}
