using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;

namespace Praetor.Cli.Resolver;

/// <summary>Points the host's resolver at the agent for the cluster's domain: <c>resolver enable</c>.</summary>
internal sealed class ResolverEnableCommand : Command
{
    private readonly GoFlag<string> _domain;
    private readonly GoFlag<string> _address;

    public ResolverEnableCommand()
    {
        _domain = Flags.AddString("domain", "consul", "The DNS domain of the cluster.");
        _address = Flags.AddString(
            "dns-addr",
            "127.0.0.1:8600",
            "The IP `address` and port of the agent's DNS server."
        );
    }

    protected override string Usage => "praetor resolver enable [options]";

    protected override string Description =>
        """
            Configures systemd-resolved or dnsmasq to forward queries for .consul names to
            the agent. The command then looks up a name, and restores the old configuration
            if the lookup fails. Run it as root.

                $ praetor resolver enable
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        var domain = _domain.Value.Trim('.');
        if (domain.Length == 0 || !domain.All(static it => char.IsAsciiLetterOrDigit(it) || it is '-' or '.'))
        {
            throw new CommandException("-domain must be a DNS domain, such as consul.");
        }

        if (!IPText.TryParseEndPoint(_address.Value, out var agent) || agent.Port == 0)
        {
            throw new CommandException("-dns-addr must be an IP address with a port, such as 127.0.0.1:8600.");
        }

        using var signal = EndSignal.IncludingHangUp(context, cancellationToken);
        return (await new HostResolver(HostSystem.From(context)).EnableAsync(domain, agent, signal.Token)).Print(
            context
        );
    }
}
