using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.ExternalChecks;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>Undoes <c>services add-external</c>: <c>services remove-external</c>.</summary>
internal sealed class ServicesRemoveExternalCommand : ApiCommand
{
    private readonly GoFlag<string> _node;

    public ServicesRemoveExternalCommand()
        : base(HttpFlagKinds.Client) =>
        _node = Flags.AddString("node", "", "The name of the external node. The default is NAME-external.");

    protected override string Usage => "praetor services remove-external NAME [options]";

    protected override string Description =>
        """
            Removes a service with its check from an external node. Without -node, the
            command also removes the node NAME-external if it has no other service. The
            command requires node:write for the external node, and service:write.

                $ praetor services remove-external db
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments is [var name, ..]
            ? ParseFlagsAfter(1, context, arguments)
                ?? await RequestAsync(
                    context,
                    "Error removing the service",
                    client => RemoveAsync(context, client, name, cancellationToken)
                )
            : FailWithHelp(context, "Pass the name of the service.");

    private async Task<int> RemoveAsync(
        CommandContext context,
        ApiClient client,
        string name,
        CancellationToken cancellationToken
    )
    {
        var node = ServicesAddExternalCommand.GetNodeName(name, _node.Value);
        var stored = await client.Catalog.NodeAsync(node, new(), cancellationToken);
        if (stored.Value is not null && !ExternalNodes.IsExternal(stored.Value.Node))
        {
            return Fail(context, $"The node {node} is not an external node. Check -node.");
        }

        if (stored.Value?.Services is not { } services || !services.ContainsKey(name))
        {
            // The response to a request without a token does not say that it was filtered.
            return stored.IsFiltered || await client.Acl.LacksTokenAsync(cancellationToken)
                ? Fail(context, $"The ACL token cannot read the service {name} on {node}. Use another token.")
                : CommandOutcome.Unchanged($"there is no service {name} on an external node {node}.").Print(context);
        }

        var removesNode = !_node.IsSet && services.Count == 1 && !stored.IsFiltered;
        await client.Catalog.DeregisterAsync(
            new() { Node = node, ServiceID = removesNode ? "" : name },
            cancellationToken
        );
        context.Output.WriteLine(
            $"Removed the service {name} {(removesNode ? "and" : "from")} the external node {node}."
        );
        return ExitCodes.Success;
    }
}
