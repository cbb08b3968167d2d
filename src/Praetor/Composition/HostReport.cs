using Praetor.Agent.Diagnosis;
using Praetor.Certificates.Trust;
using Praetor.Configuration;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Platform.Machine;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>
/// Builds the part of an agent's status report that describes its disk, its certificates and its configuration.
/// </summary>
internal static class HostReport
{
    public static AgentReport Read(AgentConfig config, TlsProfiles tls, bool hasGossipKey)
    {
        var disk = ReadDiskUsage(config);
        ChainExpiry?[] ends = [tls.Rpc.Expiry, tls.Https.Expiry, tls.Grpc.Expiry];
        return new AgentReport
        {
            DiskBytes = disk.BytesUsed + disk.BytesAvailable,
            DiskBytesFree = disk.BytesAvailable,
            Certificates =
            [
                .. ends.OfType<ChainExpiry>().Distinct().Select(ToCertificateExpiry),
                .. GetIssuedExpiry(tls.Rpc),
            ],
            MissingSettings = OpenSettings.MissingIn(config, hasGossipKey),
        };
    }

    public static LoadSample Measure(AgentConfig config) =>
        new() { MemoryBytes = Environment.WorkingSet, DiskBytesFree = ReadDiskUsage(config).BytesAvailable };

    private static DiskUsage ReadDiskUsage(AgentConfig config) =>
        (config.DevMode ? null : DiskUsage.Read(config.Node.DataDirectory)) ?? default;

    /// <summary>
    /// Returns the expiry of the certificate that the servers have issued, if the agent uses one. It is renewed by 90%
    /// of its lifetime, so only the last 5% cause a warning.
    /// </summary>
    private static CertificateExpiry[] GetIssuedExpiry(TlsProfile profile)
    {
        if (ChainExpiry.Find(profile.Certificate, profile.CACertificates) is not { } shown || shown == profile.Expiry)
        {
            return [];
        }

        var end = ToCertificateExpiry(shown) with { Subject = OwnReport.IssuedSubject };
        var isOverdue = shown.NotAfter - TimeProvider.System.GetUtcNow() < (shown.NotAfter - shown.NotBefore) / 20;
        return [end.Status == HealthStatus.Warning && !isOverdue ? end with { Status = HealthStatus.Passing } : end];
    }

    private static CertificateExpiry ToCertificateExpiry(ChainExpiry expiry) =>
        new()
        {
            Subject = expiry.Subject,
            NotAfter = GoTime.From(expiry.NotAfter),
            Status = expiry.AgeAt(TimeProvider.System.GetUtcNow()) switch
            {
                CertificateAge.Valid => HealthStatus.Passing,
                CertificateAge.NearExpiry => HealthStatus.Warning,
                _ => HealthStatus.Critical,
            },
        };
}
