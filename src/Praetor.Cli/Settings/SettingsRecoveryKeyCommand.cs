using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Settings;

/// <summary>Creates or replaces the cluster's recovery key: <c>settings recovery-key</c>.</summary>
internal sealed class SettingsRecoveryKeyCommand : ApiCommand
{
    private readonly GoFlag<bool> _replaces;

    public SettingsRecoveryKeyCommand()
        : base(HttpFlagKinds.Client) =>
        _replaces = Flags.AddBool("replace", false, "Replaces the existing key. Earlier backups still need that key.");

    protected override string Usage => "praetor settings recovery-key [options]";

    protected override string Description =>
        """
            Creates a recovery key, unless the cluster has one. With this key and a backup,
            "praetor init -restore" rebuilds a cluster that has lost all servers. The
            command prints the key once, and sends only its public half to the servers. It
            requires acl:write, operator:read, and a cluster that was created with
            "praetor init".

                $ praetor settings recovery-key
                $ praetor settings recovery-key -replace
            """;

    protected override bool LocksHost => true;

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
                if (
                    !_replaces.Value
                    && (await client.Settings.BackupsAsync(cancellationToken)).RecoveryPublicKey.Length > 0
                )
                {
                    return CommandOutcome
                        .Unchanged("the cluster has a recovery key. To replace it, pass -replace.")
                        .Print(context);
                }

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
