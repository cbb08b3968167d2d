using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>Moves the host's proxies to the installed executable: <c>services upgrade-proxies</c>.</summary>
internal sealed class ServicesUpgradeProxiesCommand : Command
{
    protected override string Usage => "praetor services upgrade-proxies";

    protected override string Description =>
        """
            Moves the sidecars and gateways that systemd runs on this host to the installed
            executable. Run it as root after you have upgraded the package and restarted
            the agent. The command needs no ACL token.

            Each proxy hands its ports over to a new process, so no connection is refused.
            The old process closes its remaining connections after 30 seconds. If a new
            process does not become ready, the old one keeps serving and the command stops.

                $ praetor services upgrade-proxies
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        var upgrade = new ProxyUpgrade(HostSystem.From(context), Environment.ProcessPath ?? "");
        return (await upgrade.RunAsync(context.Output.WriteLine, cancellationToken)).Print(context);
    }
}
