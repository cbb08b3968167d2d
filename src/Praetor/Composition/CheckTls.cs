using Praetor.Configuration;
using Praetor.Platform.Tls;
using Praetor.Probes;

namespace Praetor.Composition;

/// <summary>Lets checks over TLS use the agent's certificates, if the configuration says so.</summary>
internal static class CheckTls
{
    /// <summary>
    /// Returns the current TLS settings for checks, or null if checks do not use the agent's certificates.
    /// </summary>
    public static AgentTls? Read(AgentConfig config, AgentCertificates certificates)
    {
        if (!config.Encryption.EnableTlsForChecks)
        {
            return null;
        }

        var profile = certificates.Current.Rpc;
        var name = config.Node.ServerName.Length > 0 ? config.Node.ServerName : config.Node.Name;
        return new AgentTls(
            profile.Certificate,
            certificates.Current.Mesh.ExtendForChecks(profile.CACertificates),
            name
        );
    }
}
