using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Teams;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>
/// The common part of <c>gateway add</c> and <c>gateway token</c>, which reads the flags and creates the gateway's
/// configuration.
/// </summary>
internal abstract class NewGatewayCommand : ApiCommand
{
    private readonly GoFlag<long> _port;
    private readonly GoFlag<IReadOnlyList<string>> _services;
    private readonly GatewayCertificate.FileFlags _certificate;

    protected NewGatewayCommand()
        : base(HttpFlagKinds.Client)
    {
        _port = Flags.AddInteger("port", 0, "The port on which the gateway listens. Required.");
        _services = Flags.AddList(
            "service",
            "The `name` of the service behind an API gateway or a terminating gateway. May be repeated for a terminating gateway."
        );
        _certificate = new(Flags);
    }

    protected virtual HostAndPort? WanAddress => null;

    protected virtual bool InstallsCertificate => true;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [("api" or "terminating" or "mesh") and var kind, [not '-', ..] name, ..])
        {
            return FailWithHelp(context, "Pass the kind of the gateway (api, terminating or mesh), and then its name.");
        }

        if (ParseFlagsAfter(2, context, arguments) is { } exit)
        {
            return exit;
        }

        var certificate = _certificate.Read();
        var gateway = new NewGateway
        {
            Kind = $"{kind}-gateway",
            Name = name,
            Port = _port.Value,
            Services = _services.Value,
            Certificate = certificate,
            OwnPaths = InstallsCertificate ? null : certificate?.Paths,
            WanAddress = WanAddress,
        };
        if (Validate(gateway) is { } fault)
        {
            return Fail(context, fault);
        }

        gateway.Certificate?.RequireUsable(context.Clock.GetUtcNow());
        using var signal = EndSignal.IncludingHangUp(context, cancellationToken);
        return await RequestAsync(
            context,
            "Error setting up the gateway",
            client => Rollback.RunAsync(rollback => SetUpAsync(client, rollback), $"praetor gateway remove {name}")
        );

        async Task<int> SetUpAsync(ApiClient client, Rollback rollback)
        {
            await TeamServices.WarnOfOwnerAsync(context, client, name, signal.Token);
            await new GatewayConfig(client, name).EnsureAsync(gateway, rollback, signal.Token);
            var isIPv6Node = await client.Agent.IsIPv6NodeAsync(signal.Token) == true;
            var outcome = await FinishAsync(
                context,
                client,
                gateway with
                {
                    IsIPv6Node = isIPv6Node,
                },
                rollback,
                signal.Token
            );
            if (!outcome.IsChange && rollback.HasSteps)
            {
                context.Error.WriteLine($"The gateway {name} had lost its configuration, which was written again.");
                return CommandOutcome.Changed(outcome.Output).Print(context);
            }

            return outcome.Print(context);
        }
    }

    protected virtual string? Validate(NewGateway gateway) => gateway.Fault();

    /// <summary>Runs when the configuration exists.</summary>
    protected abstract Task<CommandOutcome> FinishAsync(
        CommandContext context,
        ApiClient client,
        NewGateway gateway,
        Rollback rollback,
        CancellationToken cancellationToken
    );
}
