using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;

namespace Praetor.Cli.Gateways;

/// <summary>Undoes <c>gateway add</c>: <c>gateway remove</c>.</summary>
internal sealed class GatewayRemoveCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor gateway remove [options] NAME";

    protected override string Description =>
        """
            Undoes "gateway add" on this host. The command deregisters and stops the
            gateway, and deletes its ACL token. If no other instance is left, it also
            deletes the config entries and the ACL policy that "gateway add" has created.
            If a step fails, run the command again.

            With the gateway's own ACL token, the command only deregisters and stops the
            gateway, and prints the remaining steps.

                $ praetor gateway remove edge
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments is not [var name] || !NewService.IsName(name)
            ? Task.FromResult(FailWithHelp(context, "Pass the name of one gateway that \"gateway add\" has set up."))
            : RequestAsync(
                context,
                "Error removing the gateway",
                async client =>
                {
                    var host = HostSystem.From(context);
                    var setup = new ServiceSetup(client, host, SetupKind.Gateway, name);
                    var config = new GatewayConfig(client, name);
                    var hadInstance = await setup.RemoveAsync(context.Output.WriteLine, cancellationToken);
                    if (new CertificateFile(host, name).Delete())
                    {
                        context.Output.WriteLine("Deleted this host's copy of the certificate and the private key.");
                        hadInstance = true;
                    }

                    var hadConfig = await config.RemoveIfUnusedAsync(context.Output.WriteLine, cancellationToken);
                    return hadInstance || hadConfig
                        ? ExitCodes.Success
                        : CommandOutcome.Unchanged($"there is no gateway {name} on this node.").Print(context);
                }
            );
}
