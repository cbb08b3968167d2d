using Praetor.Cli.Running;

namespace Praetor.Cli.Connect;

/// <summary>Starts a rotation of the mesh's root certificate: <c>connect ca rotate</c>.</summary>
internal sealed class CARotateCommand : ApiCommand
{
    public CARotateCommand()
        : base(HttpFlagKinds.Server) { }

    protected override string Usage => "praetor connect ca rotate [options]";

    protected override string Description =>
        """
            Replaces the root certificate of the mesh's certificate authority (CA). The
            leader generates a new private key and keeps all other CA settings. Traffic
            continues, because the old root certificate cross-signs the new one.

            The key becomes part of the CA configuration, which every ACL token with
            operator:write can read.

            If the CA uses Vault or your own root certificate, use
            `praetor connect ca set-config` instead.

                $ praetor connect ca rotate
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return RequestAsync(
            context,
            "Error rotating the root certificate",
            async client =>
            {
                var authority = client.CertificateAuthority;
                var old = await authority.ActiveRootIdAsync(cancellationToken);
                await authority.RotateAsync(old, cancellationToken);
                context.Output.WriteLine(
                    $"Rotated the root certificate. Proxies now renew their leaf certificates.\nOld root: {old}"
                );
                context.Output.WriteLine($"New root: {await authority.ActiveRootIdAsync(cancellationToken)}");
                return ExitCodes.Success;
            }
        );
    }
}
