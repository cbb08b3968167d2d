using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Certificates.Issuing;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using Praetor.Files;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Platform.Storage;

namespace Praetor.Platform.Tls;

/// <summary>
/// Issues and renews the certificate of a server that has its CA's key. It needs no other server, so a cluster whose
/// certificates have all expired still starts. Certificate and key are one file, which is replaced atomically.
/// <see cref="AgentCertificates"/> then loads it.
/// </summary>
/// <param name="files">Names the CA file and the file to write.</param>
/// <param name="caKey">The key of one of the CA certificates, in PEM.</param>
/// <param name="names">The DNS names of the certificate.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Gets each renewal and failure.</param>
public sealed partial class ServerCertificate(
    TlsProtocolSettings files,
    string caKey,
    IReadOnlyList<string> names,
    TimeProvider time,
    ILogger<ServerCertificate> logger
)
{
    /// <summary>How far a certificate is backdated, to tolerate clock skew and wrong time zones.</summary>
    public static readonly TimeSpan ClockMargin = TimeSpan.FromHours(15);

    private const int Days = 90;
    private static readonly TimeSpan RemainderMin = TimeSpan.FromDays(60);
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    /// <summary>The IP addresses of the certificate, for clients of HTTPS.</summary>
    public IReadOnlyList<IPAddress> Addresses { get; init; } = [];

    /// <summary>Returns the certificate that matches the key, together with that key. Null if there is none.</summary>
    public static X509Certificate2? FindCA(IEnumerable<string> pems, string key)
    {
        foreach (var pem in pems)
        {
            try
            {
                return KeyPair.FromPem(pem, key);
            }
            catch (CryptographicException)
            {
                // During a rotation, the file also has the certificate of the other CA.
            }
        }

        return null;
    }

    /// <summary>Renews the certificate whenever it is due, until stopping.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(Interval, time, stopping);
            await RenewIfDueAsync();
        }
    }

    /// <summary>
    /// Writes a new certificate if the current one is missing, would be rejected, or expires soon. A failure is logged.
    /// </summary>
    public async Task RenewIfDueAsync()
    {
        try
        {
            var (caCertificates, now) = (
                await HostFile.ReadAllTextAsync(files.CAFile, CancellationToken.None),
                time.GetUtcNow()
            );
            using var ca = new AgentCA(
                FindCA(CertificateTrust.FromPem(caCertificates)?.Pems ?? [], caKey)
                    ?? throw new CryptographicException("no certificate in the CA file matches the CA's private key")
            );
            if (IsDue(ca, now))
            {
                await IssueAsync(ca, now);
                LogIssued(logger, files.CertificateFile);
            }
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or StorageException or CryptographicException)
        {
            LogFailed(logger, failure.Message);
        }
    }

    private bool IsDue(AgentCA ca, DateTimeOffset now)
    {
        try
        {
            var text = HostFile.ReadAllText(files.CertificateFile);
            using var present = KeyPair.FromPem(text, text);
            return present.NotAfter.ToUniversalTime() - now < RemainderMin
                || CertificateTrust.FromPem(ca.Certificate.ExportCertificatePem()) is not { } trust
                || names
                    .Concat(Addresses.Select(FormatAddress))
                    .Any(name => trust.Validate(present, [], CertificatePurpose.Server, name, now) is not null);
        }
        catch (Exception unusable) when (unusable is FileNotFoundException or CryptographicException)
        {
            return true;
        }
    }

    // Without the zone of an IPv6 address, which a certificate cannot contain.
    private static string FormatAddress(IPAddress address) => new IPAddress(address.GetAddressBytes()).ToString();

    private async Task IssueAsync(AgentCA ca, DateTimeOffset now)
    {
        var options = new CertificateOptions
        {
            Days = Days,
            CommonName = "Praetor server",
            DnsNames = names,
            Addresses = Addresses,
            Purposes = [CertificatePurpose.Server, CertificatePurpose.Client],
        };
        using var issued = ca.Issue(options, now - ClockMargin);
        using var key = issued.GetECDsaPrivateKey();
        var file = new FileInfo(HostPath.ResolveParents(files.CertificateFile));
        var text = $"{issued.ExportCertificatePem()}\n{key?.ExportECPrivateKeyPem()}\n";
        await ReplacedFile.WriteAsync(new FileDisk(file.DirectoryName ?? "."), file.Name, Encoding.UTF8.GetBytes(text));
    }

    [LoggerMessage(LogLevel.Information, "This server has issued itself a new certificate: file={File}")]
    private static partial void LogIssued(ILogger logger, string file);

    [LoggerMessage(
        LogLevel.Error,
        "This server cannot issue its certificate, will retry in an hour; check ca_file, cert_file and machines.ca_key_file: error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string error);
}
