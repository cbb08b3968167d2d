using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Journal;

namespace Praetor.Cli.Journal;

/// <summary>Lists what has happened in the datacenter: <c>history</c>.</summary>
internal sealed class HistoryCommand : EventListingCommand
{
    private readonly GoFlag<IReadOnlyList<string>> _kinds;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _service;
    private readonly GoFlag<bool> _failing;

    public HistoryCommand()
    {
        _kinds = Flags.AddList("kind", $"Shows only events of these kinds: {string.Join(", ", JournalKinds.All)}.");
        _name = Flags.AddString("name", "", "Shows only events of the object with this name or ID.");
        _node = Flags.AddString("node", "", "Shows only events of this node and of its service instances and checks.");
        _service = Flags.AddString(
            "service",
            "",
            "Shows only events of this service's instances, checks, config entries and intentions."
        );
        _failing = Flags.AddBool("failing", false, "Shows when each currently failing check began to fail.");
    }

    protected override string Usage => "praetor history [options]";

    protected override string Description =>
        """
            Lists recent changes in the cluster, starting with the newest. The list
            contains only objects that your ACL token may read.

                $ praetor history -since=10m
                $ praetor history -service=checkout -kind=check
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return ListAsync(
            context,
            new()
            {
                Kinds = _kinds.Value,
                Name = _name.Value,
                Node = _node.Value,
                Service = _service.Value,
                Failing = _failing.Value,
            },
            cancellationToken
        );
    }
}
