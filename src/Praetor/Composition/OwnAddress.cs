using System.Net;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.RestClient;

namespace Praetor.Composition;

/// <summary>Where the agent reaches its own HTTP API.</summary>
internal static class OwnAddress
{
    /// <summary>Returns client settings for the first HTTP listener, or else for the first HTTPS listener.</summary>
    public static ClientSettings BuildClientSettings(AgentConfig config) =>
        config.Addresses.Http is [var plain, ..]
            ? new ClientSettings { Address = FormatUrl(plain, "http") }
            : new ClientSettings
            {
                Address = FormatUrl(config.Addresses.Https[0], "https"),
                Tls = BuildTls(config.Tls.Https),
            };

    private static string FormatUrl(ListenAddress listener, string scheme) =>
        listener.EndPoint is { } address
            ? $"{scheme}://{new IPEndPoint(Reachable(address.Address), address.Port)}"
            : $"unix://{listener.SocketPath}";

    private static IPAddress Reachable(IPAddress address) =>
        address.Equals(IPAddress.Any) ? IPAddress.Loopback
        : address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback
        : address;

    /// <summary>
    /// Presents the agent's certificate in case the listener requires one. Verification is skipped, because no other
    /// process can listen at that address.
    /// </summary>
    private static ClientTlsSettings BuildTls(TlsProtocolSettings tls) =>
        new()
        {
            CertificateFile = tls.HasCertificate ? tls.CertificateFile : "",
            KeyFile = tls.HasCertificate ? tls.KeyFile : "",
            Verify = false,
        };
}
