using Praetor.Model.Services;

namespace Praetor.Model.ExternalChecks;

/// <summary>Runs the HTTP and TCP checks of external nodes for the leader. Thread-safe.</summary>
public interface IExternalProber
{
    /// <summary>How many probes the caller may run at the same time.</summary>
    int ConcurrencyMax { get; }

    /// <summary>Runs a check once, within its timeout. Every failure is a result, except for cancellation.</summary>
    Task<ExternalResult> ProbeAsync(CheckType check, ProbeNetworks networks, CancellationToken cancellationToken);
}

/// <summary>The status and the output of one run of an external check.</summary>
public sealed record ExternalResult(string Status, string Output)
{
    /// <summary>Whether the address was not allowed, so that the result says nothing about the service.</summary>
    public bool IsDenied { get; init; }
}
