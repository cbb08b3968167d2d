using Praetor.Model.RemoteExecution;

namespace Praetor.Agent.RemoteExecution;

/// <summary>Runs commands on this host, as the agent's user.</summary>
public interface ICommandRunner
{
    /// <summary>Runs a job to completion. Cancellation terminates the command and all its descendants.</summary>
    /// <param name="job">What to run.</param>
    /// <param name="output">Receives chunks of stdout and stderr. Each call is awaited before more is read.</param>
    /// <param name="cancellationToken">Terminates the command.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="IOException">The command cannot be started; the message is for the operator.</exception>
    Task<int> RunAsync(
        RemoteExecJob job,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    );
}
