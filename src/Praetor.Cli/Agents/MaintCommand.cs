using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Agents;

/// <summary>Enables, disables or lists the maintenance mode of a node and its services: <c>maint</c>.</summary>
internal sealed class MaintCommand : ApiCommand
{
    /// <summary>The ID of a node's maintenance check.</summary>
    private const string NodeCheck = "_node_maintenance";

    /// <summary>The ID of a service's maintenance check is this prefix and the service ID.</summary>
    private const string ServiceCheckPrefix = "_service_maintenance:";

    private readonly GoFlag<bool> _enable;
    private readonly GoFlag<bool> _disable;
    private readonly GoFlag<string> _reason;
    private readonly GoFlag<string> _service;

    public MaintCommand()
        : base(HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _enable = Flags.AddBool("enable", false, "Turns maintenance mode on.");
        _disable = Flags.AddBool("disable", false, "Turns maintenance mode off.");
        _reason = Flags.AddString("reason", "", "A note that tells other operators the reason. Use it with -enable.");
        _service = Flags.AddString(
            "service",
            "",
            "The ID of a service instance. Without this flag, the command applies to the whole node."
        );
    }

    protected override string Usage => "praetor maint [options]";

    protected override string Description =>
        """
            Turns maintenance mode on or off for a node or one of its services. Service
            discovery treats an instance in maintenance mode as unhealthy. Without flags,
            the command lists what is in maintenance mode.

                $ praetor maint -enable -reason="new disk"
                $ praetor maint -enable -service=redis
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (ValidateFlags() is { } fault)
        {
            return Task.FromResult(Fail(context, fault));
        }

        if (!_enable.Value && !_disable.Value)
        {
            return RequestAsync(
                context,
                "Error querying Consul agent",
                client => ListAsync(context, client, cancellationToken)
            );
        }

        if (_service.Value.Length == 0)
        {
            return SetNodeAsync(context, cancellationToken);
        }

        return SetServiceAsync(context, cancellationToken);
    }

    private string? ValidateFlags()
    {
        if (_enable.Value && _disable.Value)
        {
            return "Only one of -enable or -disable may be provided";
        }

        if (!_enable.Value && _reason.Value.Length > 0)
        {
            return "Reason may only be provided with -enable";
        }

        if (!_enable.Value && !_disable.Value && _service.Value.Length > 0)
        {
            return "Service requires either -enable or -disable";
        }

        return null;
    }

    private static async Task<int> ListAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        var node = (await client.Agent.SelfAsync(cancellationToken)).Config.NodeName;
        foreach (var check in (await client.Agent.ChecksAsync(cancellationToken)).Values)
        {
            if (check.CheckID == NodeCheck)
            {
                context.Output.Write($"Node:\n  Name:   {node}\n  Reason: {check.Notes}\n\n");
            }
            else if (check.CheckID.StartsWith(ServiceCheckPrefix, StringComparison.Ordinal))
            {
                context.Output.Write($"Service:\n  ID:     {check.ServiceID}\n  Reason: {check.Notes}\n\n");
            }
        }

        return ExitCodes.Success;
    }

    private Task<int> SetNodeAsync(CommandContext context, CancellationToken cancellationToken) =>
        RequestAsync(
            context,
            $"Error {(_enable.Value ? "enabling" : "disabling")} node maintenance",
            async client =>
            {
                await client.Agent.SetNodeMaintenanceAsync(_enable.Value, _reason.Value, cancellationToken);
                context.Output.WriteLine($"Node maintenance is now {Now}");
                return ExitCodes.Success;
            }
        );

    private Task<int> SetServiceAsync(CommandContext context, CancellationToken cancellationToken) =>
        RequestAsync(
            context,
            $"Error {(_enable.Value ? "enabling" : "disabling")} service maintenance",
            async client =>
            {
                var id = _service.Value;
                await client.Agent.SetServiceMaintenanceAsync(id, _enable.Value, _reason.Value, cancellationToken);
                context.Output.WriteLine($"Service maintenance is now {Now} for \"{id}\"");
                return ExitCodes.Success;
            }
        );

    private string Now => _enable.Value ? "enabled" : "disabled";
}
