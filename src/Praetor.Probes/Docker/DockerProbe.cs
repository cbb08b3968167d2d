using System.Net.Sockets;
using Praetor.Agent.Checks;
using Praetor.Foundation.Loops;
using Praetor.Model.Checks;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes.Docker;

/// <summary>Runs a command in a container. The exit code has the same meaning as in a script check.</summary>
/// <remarks>
/// The engine cannot kill the command. After the timeout, the check is critical and the command keeps running.
/// </remarks>
/// <param name="time">The clock for the timeout.</param>
/// <param name="host">Where the engine listens, as in <c>DOCKER_HOST</c>.</param>
public sealed class DockerProbe(TimeProvider time, string host) : ICheckProbe
{
    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Docker;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var timeout = TimeLimit.Choose(request.Type.Timeout, TimeLimit.Command);
        using var limit = new ResettableTimeout(timeout.ToTimeSpan(), time, cancellationToken);
        CommandResult result;
        try
        {
            result = await RunAsync(request, limit.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            result = CommandResult.TimedOut(timeout);
        }
        catch (Exception broken) when (broken is HttpRequestException or IOException or SocketException)
        {
            result = CommandResult.Failed(Reasons.Describe(broken));
        }

        return result.ToProbeResult();
    }

    private async Task<CommandResult> RunAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        if (DockerHost.Parse(host) is not { } address)
        {
            return CommandResult.Failed($"the address of the container engine is not supported: {host}");
        }

        using var engine = new DockerEngine(address);
        var output = new TailBuffer(request.OutputMax);
        var exitCode = await engine.RunAsync(
            request.Type.DockerContainerID,
            request.Type.ScriptArgs ?? [],
            output,
            cancellationToken
        );
        return CommandResult.Ended(exitCode, output);
    }
}
