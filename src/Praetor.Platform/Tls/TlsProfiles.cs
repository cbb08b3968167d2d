using Praetor.Foundation.Network;

namespace Praetor.Platform.Tls;

/// <summary>
/// All certificates of the agent, loaded from their files at one time. Immutable; replaced as a whole.
/// </summary>
public sealed class TlsProfiles
{
    private TlsProfiles(TlsSettings settings, TlsFiles files, MeshTls mesh)
    {
        (Settings, Mesh) = (settings, mesh);
        Fingerprint = files.Fingerprint;
        Rpc = new TlsProfile(settings.Rpc, files, mesh);
        Https = new TlsProfile(settings.Https, files, mesh);
        Grpc = new TlsProfile(settings.Grpc, files, mesh);
    }

    /// <summary>For connections to the server port, in both directions.</summary>
    public TlsProfile Rpc { get; }

    /// <summary>For the HTTPS listener.</summary>
    public TlsProfile Https { get; }

    /// <summary>For the port <c>grpc_tls</c>.</summary>
    public TlsProfile Grpc { get; }

    /// <summary>Shared with the profiles that replace these after a reload.</summary>
    public MeshTls Mesh { get; }

    internal TlsSettings Settings { get; }

    /// <summary>A hash of the files. See <see cref="TlsFiles.Fingerprint"/>.</summary>
    internal string Fingerprint { get; }

    /// <summary>Reads the certificates and keys that the settings name.</summary>
    /// <exception cref="TlsFileException">A required file is missing, invalid or not configured.</exception>
    public static TlsProfiles Load(TlsSettings settings) => Load(settings, TlsFiles.Read(settings), new MeshTls());

    internal static TlsProfiles Load(TlsSettings settings, TlsFiles files, MeshTls mesh) => new(settings, files, mesh);
}
