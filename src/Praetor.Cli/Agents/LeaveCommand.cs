using Praetor.Cli.Running;

namespace Praetor.Cli.Agents;

/// <summary>Makes an agent leave its cluster and exit: <c>leave</c>.</summary>
internal sealed class LeaveCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor leave [options]";

    protected override string Description =>
        """
            Tells the agent to leave the cluster gracefully and exit.

                $ praetor leave
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 0)
        {
            context.Error.Write(context.Named(Help));
            return Task.FromResult(ExitCodes.Failure);
        }

        return RequestAsync(
            context,
            "Error leaving",
            async client =>
            {
                await client.Agent.LeaveAsync(cancellationToken);
                context.Output.WriteLine("Graceful leave complete");
                return ExitCodes.Success;
            }
        );
    }
}
