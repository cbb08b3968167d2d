using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>Undoes <c>services add</c>: <c>services remove</c>.</summary>
internal sealed class ServicesRemoveCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor services remove [options] ID";

    protected override string Description =>
        """
            Undoes "services add" on this host. The command deregisters the service and
            stops its sidecar. The ID is the service name, unless you passed -id. If a step
            fails, run the command again.

            With the service's own ACL token, the command prints how to delete that token.
            With a token that has acl:write, the command deletes the service's token itself.

                $ praetor services remove web
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments is not [var id] || !NewService.IsName(id)
            ? Task.FromResult(FailWithHelp(context, "Pass the ID of one service that \"services add\" has set up."))
            : RequestAsync(
                context,
                "Error removing the service",
                async client =>
                {
                    var setup = new ServiceSetup(client, HostSystem.From(context), SetupKind.Service, id);
                    return await setup.RemoveAsync(context.Output.WriteLine, cancellationToken)
                        ? ExitCodes.Success
                        : CommandOutcome
                            .Unchanged(
                                $"there is no service {id} on this node. To undo `services add-external`, run `praetor services remove-external {id}`."
                            )
                            .Print(context);
                }
            );
}
