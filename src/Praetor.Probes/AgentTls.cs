using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;

namespace Praetor.Probes;

/// <summary>
/// What checks over TLS use of the agent's own TLS, where <c>enable_agent_tls_for_checks</c> says so.
/// </summary>
/// <param name="Certificate">The certificate that services see; null for none.</param>
/// <param name="CACertificates">Whom to trust instead of the machine's authorities; null for these.</param>
/// <param name="ServerName">The name to expect in the certificate of a service whose check names none.</param>
public sealed record AgentTls(OwnCertificate? Certificate, CertificateTrust? CACertificates, string ServerName);
