using Praetor.Cli.Running;
using Praetor.Cli.Snapshots;

namespace Praetor.Cli.Settings;

/// <summary>Turns the encryption of the leader's backups on or off: <c>settings backup-encryption</c>.</summary>
internal sealed class SettingsBackupEncryptionCommand() : ApiCommand(HttpFlagKinds.Client)
{
    public const string TurnedOn =
        "Backups are encrypted from now on, and their names end in .snap.age. Only the recovery key opens them.\n"
        + "Earlier backups stay unencrypted.";

    protected override string Usage => "praetor settings backup-encryption [options] on|off";

    protected override string Description =>
        """
            Lets the leader encrypt its backups for the recovery key, in the format of the
            program age. If you lose that key, you lose these backups, so "on" reads the key
            from standard input to prove that you have it. Only its public half reaches the
            servers. The command requires acl:write, operator:read and cluster version 2.

                $ praetor settings backup-encryption on < recovery.key
                $ praetor settings backup-encryption off
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [("on" or "off") and var word])
        {
            return FailWithHelp(context, "Pass either \"on\" or \"off\" after the options.");
        }

        var key = word == "on" ? (await RecoveryKeyInput.ReadAsync(context, cancellationToken)).Public : null;
        return await RequestAsync(
            context,
            "Error changing the encryption of backups",
            async client =>
            {
                var isOn = (await client.Settings.BackupsAsync(cancellationToken)).Encrypted;

                // The leader compares the key even if the encryption is on, so that a wrong key never seems to work.
                if (isOn || key is not null)
                {
                    await client.Settings.SetBackupEncryptionAsync(key, cancellationToken);
                }

                var outcome =
                    isOn == (word == "on")
                        ? CommandOutcome.Unchanged($"the encryption of backups is {word}.")
                        : CommandOutcome.Changed(isOn ? "Backups are no longer encrypted." : TurnedOn);
                return outcome.Print(context);
            }
        );
    }
}
