using System.Net;
using Praetor.Cli.Running;
using Praetor.Model.Settings;
using Praetor.RestClient;

namespace Praetor.Cli.Settings;

/// <summary>Prints the settings that the cluster stores: <c>settings show</c>.</summary>
internal sealed class SettingsShowCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor settings show [options]";

    protected override string Description =>
        """
            Shows the cluster's settings for DNS, backups, the journal, recovery and
            external checks. This command requires operator:read, and acl:read for the DNS
            setting.

                $ praetor settings show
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
            "Error reading the settings",
            async client =>
            {
                // Read this first, because it fails for an unknown ACL token. The lookup of the DNS token would not
                // report that.
                var backups = await client.Settings.BackupsAsync(cancellationToken);
                context.Output.WriteLine($"DNS:     {await DnsAsync(client, cancellationToken)}");
                context.Output.WriteLine(SettingsText.Format(backups));
                context.Output.WriteLine(SettingsText.Format(await client.Settings.JournalAsync(cancellationToken)));
                context.Output.WriteLine(
                    backups.RecoveryPublicKey.Length > 0
                        ? $"Recovery key: set, with the public key {backups.RecoveryPublicKey}"
                        : "Recovery key: none"
                );
                context.Output.WriteLine(
                    SettingsText.Describe(await client.Settings.GetExternalChecksAsync(cancellationToken))
                );
                return ExitCodes.Success;
            }
        );
    }

    private static async Task<string> DnsAsync(ApiClient client, CancellationToken cancellationToken)
    {
        try
        {
            return await client.Acl.FindTokenAsync(DnsAccess.Accessor, cancellationToken) is { } token
                ? $"on, with the policy {string.Join(", ", (token.Policies ?? []).Select(static it => it.Name))}"
                : "off";
        }
        catch (ApiException denied) when (denied.Status is HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized)
        {
            return denied.Status == HttpStatusCode.Forbidden
                ? "unknown, because your token lacks acl:read"
                : "needs no token, because ACLs are disabled";
        }
    }
}
