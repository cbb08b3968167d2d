using Praetor.Cli.Running;

namespace Praetor.Cli.Gateways;

/// <summary>Renews the certificate of an API gateway: <c>gateway update</c>.</summary>
internal sealed class GatewayUpdateCommand : ApiCommand
{
    private readonly GatewayCertificate.FileFlags _certificate;

    public GatewayUpdateCommand()
        : base(HttpFlagKinds.Client) => _certificate = new(Flags);

    protected override string Usage => "praetor gateway update NAME [options]";

    protected override string Description =>
        """
            Replaces the certificate of an API gateway. All instances of the gateway use
            the new certificate for new connections, without a restart. You can run the
            command on any node. It needs mesh:write.

                $ praetor gateway update edge -cert fullchain.pem -key privkey.pem
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [{ Length: > 0 } name, ..])
        {
            return FailWithHelp(context, "Pass the name of the gateway.");
        }

        if (ExitCodeOfFlagsAfter(1, context, arguments) is { } exit)
        {
            return exit;
        }

        var certificate = _certificate.Read() ?? throw new CommandException("Pass -cert and -key.");
        certificate.RequireUnexpired(context.Clock.GetUtcNow());
        return await RequestAsync(
            context,
            "Error replacing the certificate",
            async client =>
            {
                await new GatewayConfig(client, name).ReplaceCertificateAsync(certificate, cancellationToken);
                context.Output.WriteLine($"Replaced the certificate of the gateway {name}.");
                return ExitCodes.Success;
            }
        );
    }
}
