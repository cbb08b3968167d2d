using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Checks;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Services;

namespace Praetor.Probes;

/// <summary>
/// Runs the agent's HTTP and TCP probes for the leader. The probes connect only to allowed addresses, never get the
/// agent's certificate, and do not quote responses.
/// </summary>
public sealed partial class ExternalProber(
    TimeProvider time,
    IHostNetwork host,
    int? openFilesMax,
    ILogger<ExternalProber> logger
) : IExternalProber
{
    // The agent's own checks have the same limit.
    private const int ProbesMax = 1024;

    // An output has only the target and an error.
    private const int OutputMax = 1024;

    // Listing the interfaces costs more than a probe.
    private static readonly TimeSpan HostAddressesAgeMax = TimeSpan.FromSeconds(1);

    private volatile HostAddresses? _hostAddresses;

    /// <summary>A probe takes about two file descriptors, so the probes use at most a quarter of them.</summary>
    public int ConcurrencyMax { get; } = Math.Min(ProbesMax, openFilesMax / 8 ?? ProbesMax);

    /// <inheritdoc/>
    public async Task<ExternalResult> ProbeAsync(
        CheckType check,
        ProbeNetworks networks,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var rules = networks with { Servers = [.. networks.Servers, .. GetHostAddresses()] };
            ICheckProbe probe =
                check.Http.Length > 0
                    ? new HttpProbe(time, agent: static () => null) { Filter = rules.FindDenial, HidesResponse = true }
                    : new TcpProbe(time, agent: static () => null) { Filter = rules.FindDenial };
            var result = await probe.ProbeAsync(new ProbeRequest(check, OutputMax), cancellationToken);
            return new(result.Status, CheckOutput.Shorten(result.Output, OutputMax));
        }
        catch (Exception failure) when (failure.GetBaseException() is AddressDeniedException denied)
        {
            return new(HealthStatus.Critical, denied.Message) { IsDenied = true };
        }
        catch (Exception unexpected)
        {
            // A definition that triggers a defect in a probe must not terminate one leader after another.
            cancellationToken.ThrowIfCancellationRequested();
            LogProbeFailed(logger, unexpected);
            return new(
                HealthStatus.Critical,
                $"The probe failed with {unexpected.GetType().Name}. The leader's debug log has the details."
            );
        }
    }

    private IReadOnlyList<IPAddress> GetHostAddresses()
    {
        var known = _hostAddresses;
        if (known is null || time.GetElapsedTime(known.Timestamp) > HostAddressesAgeMax)
        {
            known = new([.. host.Addresses().Select(static it => it.Address)], time.GetTimestamp());
            _hostAddresses = known;
        }

        return known.Addresses;
    }

    [LoggerMessage(LogLevel.Debug, "Unexpected exception in an external check")]
    private static partial void LogProbeFailed(ILogger logger, Exception unexpected);

    private sealed record HostAddresses(IReadOnlyList<IPAddress> Addresses, long Timestamp);
}
