using Praetor.Foundation.Network;

namespace Praetor.Platform.Tests.Tls;

/// <summary>A directory with the files of one agent.</summary>
internal sealed class TlsDirectory : IDisposable
{
    private readonly string _path = Directory.CreateTempSubdirectory("praetor-tls-").FullName;

    /// <summary>Settings that verify all there is to verify.</summary>
    public TlsProtocolSettings Settings =>
        new()
        {
            CAFile = GetPath("ca.pem"),
            CertificateFile = GetPath("cert.pem"),
            KeyFile = GetPath("key.pem"),
            VerifiesIncoming = true,
            VerifiesOutgoing = true,
            VerifiesServerName = true,
        };

    public string GetPath(string name) => Path.Combine(_path, name);

    /// <summary>Writes certificate and key.</summary>
    public TlsDirectory With((string Certificate, string Key) pair)
    {
        File.WriteAllText(GetPath("cert.pem"), pair.Certificate);
        File.WriteAllText(GetPath("key.pem"), pair.Key);
        return this;
    }

    /// <summary>Writes the CA.</summary>
    public TlsDirectory Trusting(string ca)
    {
        File.WriteAllText(GetPath("ca.pem"), ca);
        return this;
    }

    public void Dispose() => Directory.Delete(_path, recursive: true);
}
