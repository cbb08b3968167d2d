using System.Text;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient.Events;

namespace Praetor.Cli.Agents;

/// <summary>Fires an event that goes to all agents: <c>event</c>.</summary>
internal sealed class EventCommand : ApiCommand
{
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _service;
    private readonly GoFlag<string> _tag;

    public EventCommand()
        : base(HttpFlagKinds.Server)
    {
        _name = Flags.AddString("name", "", "The name of the event.");
        _node = Flags.AddString(
            "node",
            "",
            "Delivers the event only to nodes whose names match this regular expression."
        );
        _service = Flags.AddString(
            "service",
            "",
            "Delivers the event only to nodes that have a service whose name matches this regular expression."
        );
        _tag = Flags.AddString(
            "tag",
            "",
            "Delivers the event only if that service has a tag that matches this regular expression. Requires -service."
        );
    }

    protected override string Usage => "praetor event [options] -name NAME [PAYLOAD]";

    protected override string Description =>
        """
            Sends a user event to all agents of a datacenter. A watch of the type event
            can react to it.

                $ praetor event -name deploy v1.4.2
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_name.Value.Length == 0)
        {
            return Task.FromResult(FailWithHelp(context, "Event name must be specified"));
        }

        if (arguments.Count > 1)
        {
            return Task.FromResult(FailWithHelp(context, "Too many command line arguments."));
        }

        if (EventFilterFlags.Validate(_node.Value, _service.Value, _tag.Value) is { } fault)
        {
            return Task.FromResult(Fail(context, fault));
        }

        return RequestAsync(
            context,
            "Error firing event",
            async client =>
            {
                var id = await client.Events.FireAsync(
                    _name.Value,
                    Encoding.UTF8.GetBytes(arguments.Count == 0 ? "" : arguments[0]),
                    new EventReach(_node.Value, _service.Value, _tag.Value),
                    cancellationToken
                );
                context.Output.WriteLine($"Event ID: {id}");
                return ExitCodes.Success;
            }
        );
    }
}
