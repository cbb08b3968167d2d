using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds out whether a Praetor leader could sign certificates with the stored configuration of the certificate
/// authority (CA).
/// </summary>
internal static class CAFindings
{
    private const string NoCertificates = "A Praetor leader would sign no certificates";

    /// <param name="local">The configuration of the agent on this host; null if it is not known.</param>
    public static IEnumerable<Finding> Examine(CAConfiguration? stored, AgentConfig? local)
    {
        if (stored is null)
        {
            return [];
        }

        var subject = $"CA provider {GoQuote.Quote(stored.Provider)}";
        if (ProviderSettings.Parse(stored).Error is { } error)
        {
            return
            [
                new(
                    Severity.WouldBreak,
                    Areas.CA,
                    subject,
                    $"{NoCertificates}: {error.Text}",
                    "Change the CA configuration with `consul connect ca set-config` before a Praetor server becomes the leader."
                ),
            ];
        }

        return stored.Provider == ProviderSettings.Vault
            ? CheckVault(subject, VaultSettings.Parse(stored).Value, local)
            : [];
    }

    private static IEnumerable<Finding> CheckVault(string subject, VaultConfig vault, AgentConfig? local)
    {
        yield return new(
            Severity.BehavesDifferently,
            Areas.CA,
            subject,
            "Praetor does not read the VAULT_* environment variables, and does not follow the redirect of a Vault standby node.",
            "Put all settings into the CA configuration, and use an Address that reaches the active Vault node."
        );

        if (vault.AuthMethod is { } method && VaultSettings.ReadsCredential(method) && NeedsUnsupportedIdentity(method))
        {
            yield return new(
                Severity.WouldBreak,
                Areas.CA,
                subject,
                $"{NoCertificates}, because Praetor cannot use the host's cloud identity for this type of {method.Type} login.",
                "Put the credential into the Params of the AuthMethod, or use another type of login."
            );
        }

        var isServer = local is { Node.Server: true };
        var ofFiles =
            local is { Node.Server: true } && VaultSettings.Parse(local.Connect.CA).TryGet(out var own, out _)
                ? own
                : null;
        if (VaultSettings.Authorize(vault, ofFiles) is { } denial)
        {
            yield return isServer
                ? new(
                    Severity.WouldBreak,
                    Areas.CA,
                    subject,
                    $"{NoCertificates}: {denial}",
                    "Copy the stored CA configuration into connect.ca_config on every server."
                )
                : new(
                    Severity.NotChecked,
                    Areas.CA,
                    subject,
                    "The CA logs in to Vault with a credential file or the host's cloud identity. "
                        + "Praetor allows such a login only if connect.ca_config in the server's configuration files "
                        + "has the same settings as the stored CA configuration.",
                    "Run the command on each server, and pass the server's configuration directory."
                );
        }
    }

    private static bool NeedsUnsupportedIdentity(VaultAuthMethod method) =>
        (method.Type, method.Params?.GetValueOrDefault("type") as string)
            is
                ("alicloud", _)
                or
                ("aws", "ec2")
                or
                ("gcp", "iam");
}
