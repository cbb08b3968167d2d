using System.Net.Security;
using System.Security.Authentication;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Network;

namespace Praetor.Configuration.Build;

/// <summary>
/// Reads the keys under <c>tls</c>: each protocol has its own stanza, and takes what is not set there from the
/// defaults.
/// </summary>
internal static class TlsBuild
{
    // Go's older names of two suites.
    private const string ShortEnd = "_WITH_CHACHA20_POLY1305";

    public static TlsSettings Read(ConfigReader read) =>
        new()
        {
            Rpc = Protocol(read, TlsKeys.Rpc),
            Https = Protocol(read, TlsKeys.Https),
            Grpc = Protocol(read, TlsKeys.Grpc) with { VerifiesOutgoing = false },
        };

    /// <summary>Parses a comma-separated list of cipher suites.</summary>
    /// <param name="text">The list, with Go's names for the suites.</param>
    /// <param name="unknown">The first name that is not a known cipher suite; empty if all are known.</param>
    public static IReadOnlyList<TlsCipherSuite> CipherSuites(string text, out string unknown)
    {
        var suites = new List<TlsCipherSuite>();
        foreach (var name in text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var full = name.EndsWith(ShortEnd, StringComparison.Ordinal) ? name + "_SHA256" : name;
            // The prefix check rejects numbers, which Enum.TryParse would accept.
            if (
                !full.StartsWith("TLS_", StringComparison.Ordinal)
                || full.Contains("_WITH_NULL_", StringComparison.Ordinal) // These suites do not encrypt.
                || !Enum.TryParse<TlsCipherSuite>(full, out var suite)
            )
            {
                unknown = name;
                return [];
            }

            suites.Add(suite);
        }

        unknown = "";
        return suites;
    }

    /// <summary>The value of a key in a stanza; that of <c>tls.defaults</c> if the stanza does not set it.</summary>
    public static T Inherited<T>(ConfigReader read, TlsStanza own, Func<TlsStanza, ConfigKey<T>> key) =>
        read.Get(read.IsSet(key(own)) ? key(own) : key(TlsKeys.Defaults));

    /// <summary>The settings of one stanza.</summary>
    public static TlsProtocolSettings Protocol(ConfigReader read, TlsStanza own)
    {
        var verifiesName = own == TlsKeys.Rpc && Value(static stanza => stanza.VerifyServerHostname);
        var isEnrolled = read.Get(AutoEncryptKeys.Tls) || read.Get(AutoConfigKeys.Enabled);
        return new TlsProtocolSettings
        {
            CAFile = Value(static stanza => stanza.CAFile),
            CADirectory = Value(static stanza => stanza.CADirectory),
            CertificateFile = Value(static stanza => stanza.CertificateFile),
            KeyFile = Value(static stanza => stanza.KeyFile),
            Versions = VersionsFrom(Value(static stanza => stanza.MinVersion)),
            CipherSuites = CipherSuites(Value(static stanza => stanza.CipherSuites), out _),
            VerifiesIncoming = Value(static stanza => stanza.VerifyIncoming),
            // Verifying the server's name requires a verified certificate. An agent that requests its certificate from
            // the servers must verify them too, because it sends a secret.
            VerifiesOutgoing =
                verifiesName || (isEnrolled && own == TlsKeys.Rpc) || Value(static stanza => stanza.VerifyOutgoing),
            VerifiesServerName = verifiesName,
            AutoCertificate =
                !isEnrolled || (own == TlsKeys.Grpc && !read.Get(own.UseAutoCertificate)) ? AutoCertificateUse.Never
                : own == TlsKeys.Rpc ? AutoCertificateUse.Always
                : AutoCertificateUse.WithoutFile,
        };

        T Value<T>(Func<TlsStanza, ConfigKey<T>> key) => Inherited(read, own, key);
    }

#pragma warning disable SYSLIB0039, CA5397 // The oldest versions are spoken only where the operator asks for them.
    private static SslProtocols VersionsFrom(string lowest) =>
        lowest switch
        {
            "TLSv1_0" => SslProtocols.Tls | SslProtocols.Tls11 | SslProtocols.Tls12 | SslProtocols.Tls13,
            "TLSv1_1" => SslProtocols.Tls11 | SslProtocols.Tls12 | SslProtocols.Tls13,
            "TLSv1_3" => SslProtocols.Tls13,
            _ => SslProtocols.Tls12 | SslProtocols.Tls13,
        };
#pragma warning restore SYSLIB0039, CA5397
}
