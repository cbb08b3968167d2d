using Praetor.Cli.Running;
using Praetor.Cli.Snapshots;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;
using Praetor.Model.Settings;
using Praetor.RestClient;

namespace Praetor.Cli.Settings;

/// <summary>Replaces the backup plan that the cluster stores: <c>settings backups</c>.</summary>
internal sealed class SettingsBackupsCommand : ApiCommand
{
    private readonly GoFlag<string> _interval;
    private readonly GoFlag<long> _retain;
    private readonly GoFlag<bool> _encrypts;
    private readonly GoFlag<string> _kmsKey;
    private readonly GoFlag<bool> _resumes;
    private readonly GoFlag<bool> _unencrypted;
    private readonly S3Flags _s3;

    public SettingsBackupsCommand()
        : base(HttpFlagKinds.Client)
    {
        _interval = Flags.AddString("interval", "1h", "The `duration` between backups.");
        _retain = Flags.AddInteger("retain", 30, "The number of backups to keep. 0 keeps all backups.");
        _encrypts = Flags.AddBool(
            "aws-s3-server-side-encryption",
            false,
            "Asks the object store to encrypt the backups with a key that it manages."
        );
        _kmsKey = Flags.AddString(
            "aws-s3-kms-key",
            "",
            "Asks the object store to encrypt the backups with this AWS KMS key."
        );
        _resumes = Flags.AddBool(
            "resume",
            false,
            "Resumes the backups that \"praetor init -restore\" has paused. The plan stays the same, so pass no location."
        );
        _unencrypted = Flags.AddBool(
            "unencrypted",
            false,
            "Accepts that the backups reach S3 without being encrypted for the recovery key."
        );
        _s3 = new S3Flags(Flags, hasCredentials: false);
    }

    protected override string Usage => "praetor settings backups [options] DIRECTORY|s3://BUCKET/PREFIX|off";

    protected override string Description =>
        """
            Replaces the plan for automatic backups, which the leader follows. A directory
            is a path on the servers. The cluster does not store credentials, so each
            server needs its own credentials for S3. This command requires
            operator:read, and acl:write because a backup contains all ACL tokens.

            In a cluster with a recovery key, a new S3 location needs either
            "praetor settings backup-encryption on" or -unencrypted. On a terminal, the
            command asks for the recovery key, and turns the encryption on.

                $ praetor settings backups /var/backups/consul
                $ praetor settings backups -interval 6h -aws-s3-region eu-west-1 s3://backups/dc1
                $ praetor settings backups off
                $ praetor settings backups -resume
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_resumes.Value)
        {
            return arguments.Count > 0 || OwnFlags.Count(static it => it.IsSet) > 1
                ? Task.FromResult(
                    FailWithHelp(context, "Pass -resume without a location and without a plan's options.")
                )
                : RequestAsync(
                    context,
                    "Error resuming the backups",
                    client => ResumeAsync(context, client, cancellationToken)
                );
        }

        if (arguments is not [{ Length: > 0 } location] || (location == "off" && OwnFlags.Any(static it => it.IsSet)))
        {
            return Task.FromResult(
                FailWithHelp(context, "Pass either one location after the options, or only \"off\".")
            );
        }

        var plan = location == "off" ? StoredBackupPlan.Empty : PlanAt(location);
        return plan.Fault() is { } fault
            ? throw new CommandException($"Invalid backup plan: {fault}")
            : RequestAsync(
                context,
                "Error changing the backup plan",
                client => StoreAsync(context, client, plan, cancellationToken)
            );
    }

    private static async Task<int> ResumeAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        if (!(await client.Settings.BackupsAsync(cancellationToken)).Paused)
        {
            return CommandOutcome.Unchanged("the backups are not paused.").Print(context);
        }

        await client.Settings.SetBackupsPausedAsync(false, cancellationToken);
        context.Output.WriteLine("Resumed the backups. To see when the last backup succeeded, run `praetor status`.");
        return ExitCodes.Success;
    }

    private async Task<int> StoreAsync(
        CommandContext context,
        ApiClient client,
        StoredBackupPlan plan,
        CancellationToken cancellationToken
    )
    {
        var before = await client.Settings.BackupsAsync(cancellationToken);
        if (_unencrypted.Value && before.Encrypted)
        {
            throw new CommandException(
                "Nothing was changed, because backups are encrypted. Omit -unencrypted, or first run `praetor settings backup-encryption off`."
            );
        }

        var isUnaccepted =
            plan.ToPlan()?.Place is { Bucket.Length: > 0 } remote && before.UnencryptedLocation != remote.ToString();
        if (before.Plan == plan && !(_unencrypted.Value && isUnaccepted))
        {
            return CommandOutcome
                .Unchanged("the cluster already has this plan.", SettingsText.Format(before))
                .Print(context);
        }

        var isNewLocation = (plan.Location, plan.Endpoint) != (before.Plan.Location, before.Plan.Endpoint);
        if (
            BackupPlace.IsInS3(plan.Location)
            && isNewLocation
            && !_unencrypted.Value
            && before is { CanEncrypt: true, Encrypted: false }
        )
        {
            await TurnEncryptionOnAsync(context, client, cancellationToken);
            before = before with { Encrypted = true };
        }

        await client.Settings.SetBackupsAsync(plan, _unencrypted.Value, cancellationToken);
        context.Output.WriteLine(SettingsText.Format(before with { Plan = plan }));
        context.Output.WriteLine(
            plan.Location.Length > 0
                ? "To see when the last backup succeeded, run `praetor status`."
                : $"To stop the warning about late backups, run `praetor kv delete {GoodBackup.Key}`."
        );
        return ExitCodes.Success;
    }

    /// <exception cref="CommandException">No person can supply the recovery key.</exception>
    private static async Task TurnEncryptionOnAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        if (!context.Error.IsTerminal || !context.IsInputTerminal())
        {
            throw new CommandException(
                "Nothing was changed, because the backups would leave the servers unencrypted, and contain every ACL token.\n"
                    + "First run `praetor settings backup-encryption on < recovery.key`, or pass -unencrypted."
            );
        }

        context.Error.WriteLine(
            "Backups contain every ACL token. To encrypt them, paste the recovery key. Otherwise press Ctrl-C, and pass -unencrypted."
        );
        var key = await RecoveryKeyInput.ReadAsync(context, cancellationToken);
        await client.Settings.SetBackupEncryptionAsync(key.Public, cancellationToken);
        context.Output.WriteLine(SettingsBackupEncryptionCommand.TurnedOn);
    }

    private StoredBackupPlan PlanAt(string location) =>
        new()
        {
            Location = location,
            Interval = _interval.Value,
            Retain = int.CreateSaturating(_retain.Value),
            Region = _s3.Access.Region,
            Endpoint = _s3.Access.Endpoint,
            ForcePathStyle = _s3.Access.ForcesPathStyle,
            ServerSideEncryption = _encrypts.Value,
            KmsKey = _kmsKey.Value,
        };
}
