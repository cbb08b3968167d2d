using Praetor.Cli.Running;

namespace Praetor.Cli.Settings;

/// <summary>Creates or replaces the cluster's recovery key: <c>settings recovery-key</c>.</summary>
internal sealed class SettingsRecoveryKeyCommand() : ApiCommand(HttpFlagKinds.Client)
{
    protected override string Usage => "praetor settings recovery-key [options]";

    protected override string Description =>
        """
            Creates a recovery key, which replaces the previous key. With this key and a
            backup, "praetor init -restore" rebuilds a cluster that has lost all servers.
            The command prints the key once, and sends only its public half to the
            servers. Earlier backups still need the previous key. This command requires
            acl:write, and a cluster that was created with "praetor init".

                $ praetor settings recovery-key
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
            "Error creating the recovery key",
            async client =>
            {
                var key = await client.Settings.CreateRecoveryKeyAsync(cancellationToken);
                context.Output.WriteLine(
                    $"""
                    The recovery key is shown only now, so put it in a secret store outside this cluster:
                        {key.Text}

                    It opens the backups that the servers take from now on. Earlier backups still need the previous key.
                    """
                );
                return ExitCodes.Success;
            }
        );
    }
}
