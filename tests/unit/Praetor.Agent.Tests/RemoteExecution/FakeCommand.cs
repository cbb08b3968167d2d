using System.Text;
using Praetor.Agent.RemoteExecution;
using Praetor.Model.RemoteExecution;

namespace Praetor.Agent.Tests.RemoteExecution;

/// <summary>A command that writes its own command line and fails with 3. An empty line throws.</summary>
internal sealed class FakeCommand : ICommandRunner
{
    public async Task<int> RunAsync(
        RemoteExecJob job,
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
        CancellationToken cancellationToken
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(job.Command);
        await output(Encoding.UTF8.GetBytes(job.Command), cancellationToken);
        return 3;
    }
}
