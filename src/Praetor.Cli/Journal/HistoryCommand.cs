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
        _kinds = Flags.AddList("kind", $"Only events of these kinds: {string.Join(", ", JournalKinds.All)}.");
        _name = Flags.AddString("name", "", "Only events of the object with this name or ID.");
        _node = Flags.AddString("node", "", "Only events of this node, its instances and checks.");
        _service = Flags.AddString(
            "service",
            "",
            "Only events of this service: instances, checks, entries, intentions."
        );
        _failing = Flags.AddBool("failing", false, "For each check that fails now, the event with which that began.");
    }

    protected override string Usage => "consul history [options]";

    protected override string Description =>
        """
            Lists what the servers remember and the token may read, the newest first.

                $ consul history -since=10m
                $ consul history -service=checkout -kind=check
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RefuseMoreThan(0, arguments);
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
