using Microsoft.Extensions.Logging;
using Praetor.Certificates.Trust;
using Praetor.Configuration;
using Praetor.Machines;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>
/// Tells the operator of a starting server that the other servers no longer trust its CA. Such a server otherwise logs
/// only failed handshakes, and cannot resolve the token of <c>praetor status</c>.
/// </summary>
internal sealed partial class MissedRotation(AgentConfig config, string caKey, ILogger<MissedRotation> logger)
{
    /// <summary>Asks each saved server once. The responses are not verified, so they only lead to a log line.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        foreach (var (_, address) in ServerProbes.ListServers(config, members: null))
        {
            // An unreachable server has a finding of its own.
            if (
                !(await PinnedServer.RequestCAAsync(config.Node.Datacenter, address, stopping)).TryGet(
                    out var offer,
                    out _
                )
            )
            {
                continue;
            }

            using var own = ServerCertificate.FindCA(CertificateTrust.FromPem(offer.Pem)?.Pems ?? [], caKey);
            if (own is null)
            {
                LogUntrusted(logger, $"{address}");
            }
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stopping);
    }

    [LoggerMessage(
        LogLevel.Error,
        "Another server does not trust the CA of this server. On the server that has missed a rotation of the CA, run "
            + "`praetor machine ca` trust, use and finish. See docs/howto/an-administrator-has-left.md: server={Server}"
    )]
    private static partial void LogUntrusted(ILogger logger, string server);
}
