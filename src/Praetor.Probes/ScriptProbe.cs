using Praetor.Agent.Checks;
using Praetor.Model.Checks;

namespace Praetor.Probes;

/// <summary>Runs a command: exit code 0 is passing, 1 a warning, any other critical.</summary>
public sealed class ScriptProbe(TimeProvider time) : ICheckProbe
{
    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Script;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var result = await CheckCommand.RunAsync(
            request.Type.ScriptArgs ?? [],
            TimeLimit.Choose(request.Type.Timeout, TimeLimit.Command),
            request.OutputMax,
            time,
            cancellationToken
        );
        return result.ToProbeResult();
    }
}
