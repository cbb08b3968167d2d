using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Agents;

/// <summary>Marks a failed member as left: <c>force-leave</c>.</summary>
internal sealed class ForceLeaveCommand : ApiCommand
{
    private readonly GoFlag<bool> _prune;
    private readonly GoFlag<bool> _wan;

    public ForceLeaveCommand()
        : base(HttpFlagKinds.Partition)
    {
        _prune = Flags.AddBool("prune", false, "Also removes the member from the list of members.");
        _wan = Flags.AddBool(
            "wan",
            false,
            "Looks for the member in the WAN gossip pool, which contains the servers of all datacenters."
        );
    }

    protected override string Usage => "praetor force-leave [options] NAME";

    protected override string Description =>
        """
            Changes the state of a failed member to "left". The cluster stops trying to
            reconnect to the member, and removes its node from the catalog.

                $ praetor force-leave -prune web-3
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count != 1)
        {
            return Task.FromResult(FailWithHelp(context, "A single node name must be specified to force leave."));
        }

        return RequestAsync(
            context,
            "Error force leaving",
            async client =>
            {
                await client.Agent.ForceLeaveAsync(arguments[0], _prune.Value, _wan.Value, cancellationToken);
                return ExitCodes.Success;
            }
        );
    }
}
