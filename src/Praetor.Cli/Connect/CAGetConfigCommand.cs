using System.Text;
using Praetor.Cli.Running;
using Praetor.Model.Json;

namespace Praetor.Cli.Connect;

/// <summary>Shows the configuration of the certificate authority: <c>connect ca get-config</c>.</summary>
internal sealed class CAGetConfigCommand : ApiCommand
{
    public CAGetConfigCommand()
        : base(HttpFlagKinds.Server) { }

    protected override string Usage => "praetor connect ca get-config [options]";

    protected override string Description =>
        """
            Shows the configuration of the mesh's certificate authority as JSON.

                $ praetor connect ca get-config
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error querying CA configuration",
            async client =>
            {
                var configuration = await client.CertificateAuthority.ConfigurationAsync(Reading, cancellationToken);
                var withTabs = GoJson.Pretty with { IndentCharacter = '\t', IndentSize = 1 };
                context.Output.WriteLine(Encoding.UTF8.GetString(GoJson.Encode(configuration, withTabs)));
                return ExitCodes.Success;
            }
        );
}
