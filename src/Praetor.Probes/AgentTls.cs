using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;

namespace Praetor.Probes;

/// <summary>The agent's TLS settings that health checks use if <c>enable_agent_tls_for_checks</c> is set.</summary>
/// <param name="Certificate">The client certificate, or null for none.</param>
/// <param name="CACertificates">The trusted CAs. Null selects the system CAs.</param>
/// <param name="ServerName">The expected server name, unless the check sets its own.</param>
public sealed record AgentTls(OwnCertificate? Certificate, CertificateTrust? CACertificates, string ServerName);
