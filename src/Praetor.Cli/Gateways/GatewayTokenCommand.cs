using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>Does the steps of <c>gateway add</c> that need an operator's token: <c>gateway token</c>.</summary>
internal sealed class GatewayTokenCommand : NewGatewayCommand
{
    private readonly GoFlag<string> _node;
    private readonly GoFlag<bool> _rotates;

    public GatewayTokenCommand()
    {
        _node = Flags.AddString("node", "", "The `name` of the node on which the gateway will run. Required.");
        _rotates = ServiceTokens.AddRotateFlag(Flags);
    }

    protected override string Usage => "praetor gateway token KIND NAME [options]";

    protected override string Description =>
        """
            Writes the config entries of a gateway, creates an ACL token for one instance,
            and prints the token's secret. "gateway add" then needs only that token, so your
            own token stays off the gateway's host. Run this command on a server, with the
            arguments of "gateway add" and with -node. Pass -cert and -key only for an API
            gateway that you start without "gateway add". That gateway then reads the files
            at these paths on its own host.

            To replace a token, create a second one with -rotate, and run "gateway update"
            with it on the gateway's host.

                $ praetor gateway token terminating egress -port 8444 -service db -node gw-1
            """;

    protected override bool InstallsCertificate => false;

    protected override string? Validate(NewGateway gateway) =>
        _node.Value.Length == 0
            ? "Pass -node with the name of the node on which the gateway will run."
            : gateway.Fault();

    protected override Task<CommandOutcome> FinishAsync(
        CommandContext context,
        ApiClient client,
        NewGateway gateway,
        Rollback rollback,
        CancellationToken cancellationToken
    ) =>
        ServiceTokens.CreateForNodeAsync(
            client,
            SetupKind.Gateway,
            gateway.Name,
            gateway,
            _node.Value,
            _rotates.Value,
            cancellationToken
        );
}
