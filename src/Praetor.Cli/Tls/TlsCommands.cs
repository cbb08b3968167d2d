using Praetor.Cli.Running;

namespace Praetor.Cli.Tls;

/// <summary>The entries of the command table below <c>tls</c>.</summary>
internal static class TlsCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group("tls", "Creates certificates", "Creates the certificate authority and the certificates for TLS."),
            group("tls ca", "Creates a certificate authority", "Creates a certificate authority for TLS."),
            new("tls ca create", "Creates a certificate authority", () => new TlsCaCreateCommand()),
            group("tls cert", "Creates certificates", "Creates certificates for agents and for the command line."),
            new("tls cert create", "Creates a certificate", () => new TlsCertCreateCommand()),
        ];
}
