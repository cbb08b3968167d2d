using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Foundation.Flags;
using Praetor.Model.Catalog;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>Creates a gateway's configuration, token, registration and unit: <c>gateway add</c>.</summary>
internal sealed class GatewayAddCommand : NewGatewayCommand
{
    private readonly GoFlag<string> _wanAddress;

    public GatewayAddCommand() =>
        _wanAddress = Flags.AddString(
            "wan-address",
            "",
            "The `address` and port at which other clusters reach a mesh gateway. The default is the node's WAN address with -port."
        );

    protected override string Usage => "praetor gateway add KIND NAME [options]";

    protected override string Description =>
        """
            Sets up a gateway on this host. KIND is api, terminating or mesh. The command
            writes the gateway's config entries, creates its ACL token, registers it with a
            health check, and starts it as a systemd service. Run the command as root. If a
            step fails, the command undoes the earlier steps. If the gateway already has
            config entries, the new instance uses them unchanged. The private key of an API
            gateway stays on this host. If this host has the gateway with the same settings,
            the command changes nothing.

            The command needs acl:write, mesh:write, agent:read, service:write for the
            gateway, and service:read for its services. It does not keep your token. On a
            host that you trust less than a server, use the token from "gateway token".

                $ praetor gateway add api edge -port 443 -cert c.pem -key k.pem -service web
                $ praetor gateway add terminating egress -port 8444 -service db
                $ praetor gateway add mesh border -port 8445
            """;

    protected override HostAndPort? WanAddress =>
        _wanAddress.IsSet ? HostAndPort.Require(_wanAddress.Value, "-wan-address") : null;

    protected override async Task<CommandOutcome> FinishAsync(
        CommandContext context,
        ApiClient client,
        NewGateway gateway,
        Rollback rollback,
        CancellationToken cancellationToken
    )
    {
        var host = HostSystem.From(context);
        var setup = new ServiceSetup(client, host, SetupKind.Gateway, gateway.Name);
        if (
            gateway.Kind == ServiceKinds.ApiGateway
            && await new GatewayConfig(client, gateway.Name).UsesCertificateFileAsync(cancellationToken)
        )
        {
            var certificate =
                gateway.Certificate
                ?? throw new CommandException("Each instance of an API gateway needs -cert and -key.");
            var file = new CertificateFile(host, gateway.Name);
            setup.CompareFiles = it => it.AddIf(!file.Contains(certificate), "it has another certificate");
            setup.BeforeStart = () =>
            {
                rollback.Add(() => Task.FromResult(file.Delete()));
                file.Write(certificate);
            };
        }

        return await setup.AddAsync(gateway, rollback, cancellationToken);
    }
}
