using Microsoft.Extensions.Logging;
using Praetor.Gossip.Pool;
using Praetor.Model.Rotation;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>Keeps the agent's <see cref="TrustedCAsTag"/> equal to the CAs that the agent has loaded.</summary>
internal sealed partial class TrustAnnouncement(
    AgentCertificates certificates,
    GossipPool lan,
    bool isServer,
    ILogger<TrustAnnouncement> logger
)
{
    // As often as the agent looks for changed certificate files.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public async Task RunAsync(CancellationToken stopping)
    {
        TlsProfiles? seen = null;
        string? announced = null;
        while (true)
        {
            if (certificates.Current is var current && current != seen)
            {
                seen = current;

                // A server keeps the tag until it restarts, because the old CA may have authenticated open connections.
                var tag = TrustedCAsTag.Format(current.Rpc.CACertificates?.Pems ?? []) ?? (isServer ? announced : null);
                if (tag != announced && await lan.ChangeTagAsync(TrustedCAsTag.Name, _ => tag, stopping) is { } error)
                {
                    LogNotAnnounced(logger, error);
                }

                announced = tag;
            }

            await Task.Delay(Interval, TimeProvider.System, stopping);
        }
    }

    [LoggerMessage(LogLevel.Error, "Failed to announce in gossip which CAs this agent trusts: error={Error}")]
    private static partial void LogNotAnnounced(ILogger logger, string error);
}
