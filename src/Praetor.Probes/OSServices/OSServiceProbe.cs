using Praetor.Agent.Checks;
using Praetor.Model.Checks;

namespace Praetor.Probes.OSServices;

/// <summary>Asks the operating system's init system whether a service runs.</summary>
public sealed class OSServiceProbe : ICheckProbe
{
    private readonly TimeProvider _time;
    private readonly InitSystem _system;

    internal OSServiceProbe(TimeProvider time, InitSystem system)
    {
        _time = time;
        _system = system;
    }

    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.OSService;

    /// <summary>The probe for this host. Null if there is no init system, as in most containers.</summary>
    public static ICheckProbe? CreateForHost(TimeProvider time) =>
        OperatingSystem.IsWindows() ? new WindowsServiceProbe()
        : InitSystem.Detect() is { } system ? new OSServiceProbe(time, system)
        : null;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var service = request.Type.OSService;
        var result = await CheckCommand.RunAsync(
            _system.StatusCommand(service),
            TimeLimit.Choose(request.Type.Timeout, TimeLimit.Command),
            request.OutputMax,
            _time,
            cancellationToken
        );
        return result.ExitCode is { } code ? _system.ToResult(service, code, result.Output) : result.ToProbeResult();
    }
}
