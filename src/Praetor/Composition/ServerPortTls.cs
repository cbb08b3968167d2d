using Praetor.Certificates.Trust;
using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Protos;
using Praetor.Platform.Tls;
using Praetor.Rpc.Port;
using Praetor.Server.AutoConfig;

namespace Praetor.Composition;

/// <summary>Builds the TLS settings for RPC connections from the agent's current certificates.</summary>
/// <param name="certificates">The agent's certificates.</param>
/// <param name="node">Provides the datacenter and the domain for the names in server certificates.</param>
internal sealed class ServerPortTls(AgentCertificates certificates, NodeConfig node)
{
    /// <summary>The TLS settings that are in effect now; a reload may change them.</summary>
    public PortTls Current()
    {
        var profile = certificates.Current.Rpc;
        var settings = profile.Settings;
        var isMutual = settings is { HasCertificate: true, HasCACertificates: true };
        return new PortTls
        {
            Accept = settings.HasCertificate
                ? (connection, cancellationToken) =>
                    profile.AcceptAsync(connection, ApplicationProtocols.All, cancellationToken)
                : null,
            AcceptInsecure = settings.HasCertificate ? profile.AcceptInsecureAsync : null,
            AcceptNative = isMutual
                ? (connection, ended) => profile.AcceptVerifiedAsync(connection, ApplicationProtocols.All, ended)
                : null,
            ConnectNative = isMutual
                ? (connection, server, protocol, ended) =>
                    profile.ConnectVerifiedAsync(connection, FormatSni(server), protocol, ended)
                : null,
            IsFederatedServer = connection =>
                !TlsProfile.IsOfMesh(connection) && CertificateTrust.ReadDnsNames(connection).Any(IsServerName),
            IsRequiredIncoming = settings.VerifiesIncoming,
            // Restricts Raft connections to servers. All agents have certificates from the same CA, and any agent that
            // may send Raft messages could become the leader.
            IsServer = connection =>
                !TlsProfile.IsOfMesh(connection)
                && (
                    !settings.VerifiesIncoming
                    || !settings.VerifiesServerName
                    || CertificateTrust.HasName(connection, ServerName(node.Datacenter))
                ),
            Connect = settings.HasCACertificates
                ? (connection, datacenter, cancellationToken) =>
                    profile.ConnectAsync(connection, ServerName(datacenter), cancellationToken)
                : null,
            IsRequiredOutgoing = settings.VerifiesOutgoing,
        };
    }

    /// <summary>Returns the TLS settings and CA certificates that a server sends to enrolling client agents.</summary>
    public ServerTlsDetails Details()
    {
        var profile = certificates.Current.Rpc;
        var rules = new AutoConfigTls
        {
            VerifyOutgoing = profile.Settings.VerifiesOutgoing,
            VerifyServerHostname = profile.Settings.VerifiesServerName,
            CipherSuites = string.Join(',', profile.Settings.CipherSuites),
            MinVersion = $"tls1{profile.Settings.MinorVersionMin}",
        };
        return new ServerTlsDetails(rules, profile.CACertificates?.Pems ?? []);
    }

    /// <inheritdoc cref="MeshTls.TrustClientRoots"/>
    public void TrustClientRoots(Func<string> roots) => certificates.Current.Mesh.TrustClientRoots(roots);

    /// <summary>The DNS name in the certificate of every server of a datacenter.</summary>
    private string ServerName(string datacenter) => $"server.{datacenter}.{node.Domain.TrimEnd('.')}";

    /// <summary>
    /// Returns the SNI by which mesh gateways route to a server. The name <c>*</c> selects any server.
    /// </summary>
    private string FormatSni(ServerAddress server) =>
        server.Name == "*" ? ServerName(server.Datacenter) : $"{server.Name}.{ServerName(server.Datacenter)}";

    /// <summary>
    /// Whether a certificate name has the form <c>server.DC.DOMAIN</c>, with an optional node name in front.
    /// </summary>
    private bool IsServerName(string name)
    {
        var (lower, domain) = (NameCase.Lower(name), NameCase.Lower($".{node.Domain.TrimEnd('.')}"));
        return lower.EndsWith(domain, StringComparison.Ordinal)
            && lower[..^domain.Length].Split('.') is [.., "server", _];
    }
}
