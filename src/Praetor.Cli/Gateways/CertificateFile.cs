using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Gateways;

/// <summary>
/// The file on an API gateway's host that has the certificate chain and the private key. One file can be replaced
/// atomically.
/// </summary>
/// <remarks>
/// The gateway's user exists only while the gateway runs, so it cannot own the file. A systemd credential would change
/// only at a restart. The file is therefore readable, but below a directory that only root can enter, and the unit
/// (deploy/systemd) mounts the gateway's own subdirectory for the gateway.
/// </remarks>
internal sealed class CertificateFile(HostSystem host, string gateway)
{
    /// <summary>The path at which a gateway sees its file.</summary>
    public const string MountedPath = "/run/consul-gateway/tls.pem";

    private const string Parent = "/etc/consul-proxy/tls";

    public bool Exists => host.Exists(HostPath);

    private string HostPath => $"{Parent}/{gateway}/tls.pem";

    /// <summary>Returns the PEM of the chain and the key, or an empty text if the file does not exist.</summary>
    public string Read() => host.Read(HostPath) ?? "";

    public bool Contains(GatewayCertificate certificate) => Read() == Format(certificate);

    public void Write(GatewayCertificate certificate)
    {
        host.RequireRoot("install the certificate of a gateway");
        host.CreatePrivateDirectory(Parent);
        host.Write(HostPath, Format(certificate));
    }

    /// <returns>Whether the file existed.</returns>
    public bool Delete()
    {
        if (!Exists)
        {
            return false;
        }

        try
        {
            Directory.Delete($"{host.Root}{Parent}/{gateway}", recursive: true);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error deleting the gateway's private key: {failure.Message}");
        }
    }

    private static string Format(GatewayCertificate certificate) => $"{certificate.Chain}\n{certificate.Key}";
}
