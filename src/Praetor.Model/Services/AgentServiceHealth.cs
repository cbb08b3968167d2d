using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>The health of an instance, as its own agent sees it (<c>/v1/agent/health/service</c>).</summary>
[JsonRecord(GoType = "api.AgentServiceChecksInfo")]
public sealed partial record AgentServiceHealth
{
    /// <summary>
    /// The worst state among the checks, which is <c>passing</c>, <c>warning</c>, <c>critical</c> or
    /// <c>maintenance</c>.
    /// </summary>
    public string AggregatedStatus { get; init; } = "";

    /// <summary>The service instance, or null if the agent has no such instance.</summary>
    public AgentService? Service { get; init; }

    /// <summary>The checks that determine the state, or null if the agent has no such instance.</summary>
    public IReadOnlyList<AgentHealthCheck>? Checks { get; init; }
}
