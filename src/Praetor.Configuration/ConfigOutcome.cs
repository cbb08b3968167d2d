namespace Praetor.Configuration;

/// <summary>The result of loading a configuration: either the configuration or all of its errors.</summary>
/// <param name="Config">Null if there are errors.</param>
/// <param name="Problems">The errors, in the order in which Consul would find them.</param>
/// <param name="Warnings">The warnings for the operator.</param>
public sealed record ConfigOutcome(
    AgentConfig? Config,
    IReadOnlyList<ConfigProblem> Problems,
    IReadOnlyList<string> Warnings
)
{
    /// <summary>Joins all errors in order, as Consul's commands print them. Empty if there are none.</summary>
    public string ErrorText => string.Join('\n', Problems.Select(problem => problem.Text));
}
