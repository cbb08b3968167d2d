using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Resolver;

/// <summary>Undoes <c>resolver enable</c>: <c>resolver disable</c>.</summary>
internal sealed class ResolverDisableCommand : Command
{
    protected override string Usage => "praetor resolver disable";

    protected override string Description =>
        """
            Removes everything that "resolver enable" has added to the configuration of
            this host, and restarts the resolver. Run it as root.

                $ praetor resolver disable
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        try
        {
            var outcome = await new HostResolver(HostSystem.From(context)).DisableAsync()
                ? CommandOutcome.Changed("This host's resolver no longer forwards queries to the agent.")
                : CommandOutcome.Unchanged("\"resolver enable\" has not configured this host.");
            return outcome.Print(context);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error changing the resolver's configuration: {failure.Message}");
        }
    }
}
