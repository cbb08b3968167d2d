using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.RestClient;

namespace Praetor.Cli.Connect;

/// <summary>Replaces the configuration of the certificate authority: <c>connect ca set-config</c>.</summary>
internal sealed class CASetConfigCommand : ApiCommand
{
    private readonly GoFlag<string> _file;
    private readonly GoFlag<bool> _force;

    public CASetConfigCommand()
        : base(HttpFlagKinds.Server)
    {
        _file = Flags.AddString(
            "config-file",
            "",
            "The path of a JSON file that contains the complete new CA configuration."
        );
        _force = Flags.AddBool(
            "force-without-cross-signing",
            false,
            "Rotates the root certificate even if the old root cannot cross-sign the new one. Connections fail "
                + "until every proxy has received the new root certificate."
        );
    }

    protected override string Usage => "praetor connect ca set-config [options]";

    protected override string Description =>
        """
            Replaces the configuration of the mesh's certificate authority (CA). If you
            change the private key, the key type or the root certificate, the CA rotates
            its root certificate.

                $ praetor connect ca set-config -config-file ca.json
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_file.Value.Length == 0)
        {
            return Fail(context, "The -config-file flag is required");
        }

        CAConfiguration configuration;
        try
        {
            configuration = GoJson.Decode<CAConfiguration>(
                JsonDocuments.ToSingleObject(await HostFile.ReadAllTextAsync(_file.Value, cancellationToken))
            );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error reading config file: {FileFailure.Opening(_file.Value, failure)}");
        }
        catch (JsonFormatException bad)
        {
            return Fail(context, $"Error parsing config file: {bad.Message}");
        }

        return await RequestAsync(
            context,
            "Error setting CA configuration",
            async client =>
            {
                // Only the flag can force a change. A file from get-config still has the value from the previous
                // change.
                var forced = configuration with
                {
                    ForceWithoutCrossSigning = _force.Value,
                };
                await client.CertificateAuthority.SetConfigurationAsync(forced, cancellationToken);
                context.Output.WriteLine("Configuration updated!");
                return ExitCodes.Success;
            }
        );
    }
}
