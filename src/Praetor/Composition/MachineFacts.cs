using Praetor.Agent.Diagnosis;
using Praetor.Certificates.Trust;
using Praetor.Configuration;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Platform.Machine;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>The part of an agent's report that comes from its disk, its certificates and its configuration.</summary>
internal static class MachineFacts
{
    public static AgentReport Read(AgentConfig config, TlsProfiles tls, bool hasGossipKey)
    {
        var disk = DiskOf(config);
        ChainExpiry?[] ends = [tls.Rpc.Expiry, tls.Https.Expiry, tls.Grpc.Expiry];
        return new AgentReport
        {
            DiskBytes = disk.BytesUsed + disk.BytesAvailable,
            DiskBytesFree = disk.BytesAvailable,
            Certificates = [.. ends.OfType<ChainExpiry>().Distinct().Select(EndOf)],
            MissingSettings = OpenSettings.MissingIn(config, hasGossipKey),
        };
    }

    public static LoadSample Measure(AgentConfig config) =>
        new() { MemoryBytes = Environment.WorkingSet, DiskBytesFree = DiskOf(config).BytesAvailable };

    private static DiskUsage DiskOf(AgentConfig config) =>
        (config.DevMode ? null : DiskUsage.Of(config.Node.DataDirectory)) ?? default;

    private static CertificateEnd EndOf(ChainExpiry expiry) =>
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
