using Praetor.Cli.Running;

namespace Praetor.Cli.Settings;

/// <summary>The entries of the command table below <c>settings</c>. The executable adds <c>settings dns</c>.</summary>
internal static class SettingsCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "settings",
                "Changes the settings that the cluster stores",
                "Changes the settings that the cluster stores. An agent's own configuration takes precedence."
            ),
            new(
                "settings backup-encryption",
                "Turns the encryption of backups on or off",
                () => new SettingsBackupEncryptionCommand()
            ),
            new("settings backups", "Sets the plan for automatic backups", () => new SettingsBackupsCommand()),
            new(
                "settings external-checks",
                "Sets the networks that the servers may probe",
                () => new SettingsExternalChecksCommand()
            ),
            new("settings journal", "Sets the keys whose old values are kept", () => new SettingsJournalCommand()),
            new(
                "settings recovery-key",
                "Creates or replaces the recovery key",
                () => new SettingsRecoveryKeyCommand()
            ),
            new("settings show", "Shows the settings", () => new SettingsShowCommand()),
        ];
}
