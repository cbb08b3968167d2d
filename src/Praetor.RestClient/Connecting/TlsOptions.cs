using System.Security.Cryptography;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using Praetor.Files;

namespace Praetor.RestClient.Connecting;

/// <summary>Builds the TLS options of a connection from the files that the settings name.</summary>
public static class TlsOptions
{
    /// <summary>Loads the client certificate and the trusted CA certificates.</summary>
    /// <exception cref="ApiException">A file is missing or holds no certificate.</exception>
    public static TlsClient Load(ClientTlsSettings settings) =>
        new()
        {
            Certificate =
                settings.CertificateFile.Length + settings.KeyFile.Length > 0 ? LoadCertificate(settings) : null,
            Trust = settings.Verify ? LoadTrust(settings) : null,
        };

    private static OwnCertificate LoadCertificate(ClientTlsSettings settings)
    {
        const string Doing = "Error loading client certificate";
        if (settings.CertificateFile.Length == 0 || settings.KeyFile.Length == 0)
        {
            throw new ApiException("both client cert and client key must be provided");
        }

        try
        {
            return OwnCertificate.FromPem(ReadText(Doing, settings.CertificateFile), ReadText(Doing, settings.KeyFile));
        }
        catch (CryptographicException failure)
        {
            throw new ApiException($"{Doing}: {settings.CertificateFile}: {failure.Message}", failure);
        }
    }

    private static CertificateTrust LoadTrust(ClientTlsSettings settings)
    {
        var (file, directory) = (settings.CAFile, settings.CADirectory);
        if (file.Length + directory.Length + settings.CAText.Length == 0)
        {
            return CertificateTrust.Machine;
        }

        var doing =
            settings.CAText.Length > 0 ? "Error loading CA"
            : file.Length > 0 ? "Error loading CA File"
            : "Error loading CA Path";
        try
        {
            if (settings.CAText.Length > 0)
            {
                return CAFiles.LoadTrust(["the text"], _ => settings.CAText, skipped: null);
            }

            var paths = file.Length > 0 ? [file] : Reading(doing, directory, CAFiles.Under);
            return CAFiles.LoadTrust(paths, path => ReadText(doing, path), skipped: null);
        }
        catch (CryptographicException failure)
        {
            throw new ApiException($"{doing}: {failure.Message}", failure);
        }
    }

    private static string ReadText(string doing, string path) => Reading(doing, path, HostFile.ReadAllText);

    private static T Reading<T>(string doing, string path, Func<string, T> read)
    {
        try
        {
            return read(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException($"{doing}: {FileFailure.Opening(path, failure)}", failure);
        }
    }
}
