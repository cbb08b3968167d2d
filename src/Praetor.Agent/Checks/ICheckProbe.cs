using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Checks;

/// <summary>
/// Runs the checks of one type: over the network or as a process in Praetor.Probes, scripted in tests.
/// </summary>
/// <remarks>
/// A probe is called for many checks at the same time. A failing service is a result, not an exception. The probe
/// applies the check's timeout itself, because each type has its own text for it.
/// </remarks>
public interface ICheckProbe
{
    /// <summary>The kind of check that this probe can run.</summary>
    CheckKind Kind { get; }

    /// <summary>Runs a check once.</summary>
    /// <param name="request">The check.</param>
    /// <param name="cancellationToken">The agent stops; the result is not needed.</param>
    ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken);
}

/// <summary>A check to run.</summary>
/// <param name="Type">The check's definition.</param>
/// <param name="OutputMax">The maximum number of output bytes to keep.</param>
public sealed record ProbeRequest(CheckType Type, int OutputMax);

/// <summary>The result of a check.</summary>
/// <param name="Status">See <see cref="Model.Catalog.HealthStatus"/>.</param>
/// <param name="Output">The text that explains the status.</param>
public readonly record struct ProbeResult(string Status, string Output);
