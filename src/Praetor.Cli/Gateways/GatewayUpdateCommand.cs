using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;

namespace Praetor.Cli.Gateways;

/// <summary>Renews the certificate of an API gateway, or the ACL token of any gateway: <c>gateway update</c>.</summary>
internal sealed class GatewayUpdateCommand : ApiCommand
{
    private readonly GatewayCertificate.FileFlags _certificate;

    public GatewayUpdateCommand()
        : base(HttpFlagKinds.Client) => _certificate = new(Flags);

    protected override string Usage => "praetor gateway update NAME [options]";

    protected override string Description =>
        """
            Replaces the certificate of an API gateway on this host. The gateway uses the
            new certificate for new connections, without a restart. Run the command as root
            on each host of the gateway. It needs no ACL token. It warns if the new
            certificate lacks a host name of the old one.

            If the gateway has an inline-certificate config entry, the command replaces that
            config entry for all instances instead, and needs mesh:write.

            Without -cert and -key, the command restarts a gateway of any kind with the ACL
            token that you pass. Create that token with "gateway token -rotate".

                $ praetor gateway update egress -token-file egress.token
                $ praetor gateway update edge -cert fullchain.pem -key privkey.pem
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var name, ..] || !NewService.IsName(name))
        {
            return FailWithHelp(context, "Pass the name of the gateway.");
        }

        if (ParseFlagsAfter(1, context, arguments) is { } exit)
        {
            return exit;
        }

        if (_certificate.Read() is not { } certificate)
        {
            return await RequestAsync(
                context,
                "Error replacing the ACL token",
                async client =>
                    (
                        await new GatewayTokenChange(client, HostSystem.From(context), name).ApplyAsync(
                            cancellationToken
                        )
                    ).Print(context)
            );
        }

        certificate.RequireUsable(context.Clock.GetUtcNow());
        var unchanged = CommandOutcome.Unchanged($"the gateway {name} already has this certificate.");
        if (new CertificateFile(HostSystem.From(context), name) is { Exists: true } file)
        {
            try
            {
                if (file.Contains(certificate))
                {
                    return unchanged.Print(context);
                }

                certificate.WarnAboutLostNames(file.Read(), Warn);
                file.Write(certificate);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                throw new CommandException($"Error replacing the certificate: {failure.Message}");
            }

            context.Output.WriteLine($"Replaced the certificate of the gateway {name} on this host.");
            return ExitCodes.Success;
        }

        return await RequestAsync(
            context,
            "Error replacing the certificate",
            async client =>
            {
                var outcome = await new GatewayConfig(client, name).ReplaceInlineCertificateAsync(
                    certificate,
                    Warn,
                    cancellationToken
                )
                    ? CommandOutcome.Changed($"Replaced the certificate of the gateway {name}.")
                    : unchanged;
                return outcome.Print(context);
            }
        );

        void Warn(string warning)
        {
            context.Error.WriteLine(warning);
            context.Error.Flush();
        }
    }
}
