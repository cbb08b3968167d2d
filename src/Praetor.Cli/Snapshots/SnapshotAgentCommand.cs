using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// Takes backups through an agent's HTTP API: <c>snapshot agent</c>. The flags are those of Consul Enterprise's
/// command.
/// </summary>
internal sealed class SnapshotAgentCommand : ApiCommand
{
    private readonly S3Flags _s3;
    private readonly SnapshotAgentFiles _files;
    private readonly SnapshotAgentLogin _login;
    private readonly GoFlag<GoDuration> _interval;
    private readonly GoFlag<long> _retain;
    private readonly GoFlag<long> _failuresMax;
    private readonly GoFlag<string> _lockKey;
    private readonly GoFlag<string> _localPath;
    private readonly GoFlag<string> _bucket;
    private readonly GoFlag<string> _keyPrefix;
    private readonly GoFlag<bool> _encryption;
    private readonly GoFlag<bool> _requiresKms;
    private readonly GoFlag<string> _kmsKey;

    public SnapshotAgentCommand()
        : base(HttpFlagKinds.Server)
    {
        _s3 = new S3Flags(Flags);
        _files = new SnapshotAgentFiles(Flags);
        _login = new SnapshotAgentLogin(Flags);
        _interval = Flags.AddDuration(
            "interval",
            GoDuration.FromSeconds(3600),
            "The time between backups. With 0, the command takes one backup without acquiring the lock, and exits."
        );
        _retain = Flags.AddInteger("retain", 30, "The number of backups to keep. 0 keeps all backups.");
        _failuresMax = Flags.AddInteger(
            "max-failures",
            3,
            "Releases the lock after this number of consecutive failures, so that another snapshot agent can "
                + "try. 0 means never."
        );
        _lockKey = Flags.AddString(
            "lock-key",
            GoodBackup.LockKey,
            "The KV key that snapshot agents lock to elect the one that takes the backups."
        );
        _localPath = Flags.AddString(
            "local-path",
            "",
            "The directory for the backups. If you set neither a directory nor a bucket, the working directory is used."
        );
        _bucket = Flags.AddString("aws-s3-bucket", "", "The bucket for the backups.");
        _keyPrefix = Flags.AddString(
            "aws-s3-key-prefix",
            "consul-snapshot",
            "The key prefix of the backups in the S3 bucket. Use a different prefix for each datacenter."
        );
        _encryption = Flags.AddBool(
            "aws-s3-server-side-encryption",
            false,
            "Asks the object store to encrypt the backups with a key that it manages."
        );
        _requiresKms = Flags.AddBool(
            "aws-s3-enable-kms",
            false,
            "Makes the command fail unless -aws-s3-kms-key is set."
        );
        _kmsKey = Flags.AddString(
            "aws-s3-kms-key",
            "",
            "Asks the object store to encrypt the backups with this AWS KMS key."
        );
    }

    protected override string Usage => "praetor snapshot agent [options]";

    protected override string Description =>
        """
            Saves a snapshot at a regular interval, verifies it, and then deletes the
            oldest backups. If you run several snapshot agents, only one is active at a
            time.

            Store the backups securely. They contain every ACL token and the CA's private
            key.

                $ praetor snapshot agent -interval 30m -retain 48 -local-path /var/backups/consul
                $ praetor snapshot agent -config-dir /etc/consul-snapshot.d
            """;

    private BackupPlace Place =>
        _s3.Access with
        {
            // Use an absolute path, because other hosts read it from the KV entry about the last backup.
            DirectoryPath = _localPath.Value.Length > 0 || _bucket.Value.Length == 0 ? ResolveDirectory() : "",
            Bucket = _bucket.Value,
            KeyPrefix = _keyPrefix.Value,
            IsEncrypted = _encryption.Value,
            KmsKey = _kmsKey.Value,
        };

    private string ResolveDirectory()
    {
        try
        {
            return HostPath.MakeAbsolute(Path.Combine(".", _localPath.Value));
        }
        catch (IOException failure)
        {
            throw new CommandException($"Error starting the snapshot agent: {failure.Message}");
        }
    }

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_files.Apply(context.IsAgentKey, warning => context.Error.WriteLine($"Warning: {warning}")) is { } error)
        {
            return Fail(context, $"Error starting the snapshot agent: {error}");
        }

        var plan = new BackupPlan(Place, _interval.Value.ToTimeSpan(), int.CreateSaturating(_retain.Value));
        if (Validate(arguments, plan) is { } fault)
        {
            return Fail(context, $"Error starting the snapshot agent: {fault}");
        }

        using var ended = new EndSignal(context, cancellationToken);
        return await RequestAsync(
            context,
            "Error starting the snapshot agent",
            async client =>
            {
                var isDaemon = plan.Interval > TimeSpan.Zero;
                AclToken? token;
                try
                {
                    token = await _login.LoginAsync(client, retries: isDaemon, context, ended.Token);
                }
                catch (OperationCanceledException) when (ended.Token.IsCancellationRequested)
                {
                    return isDaemon ? ExitCodes.Success : ExitCodes.Failure;
                }

                if (token is null)
                {
                    return await BackUpAsync(client, plan, context, ended.Token);
                }

                using var loggedIn = ConnectWithToken(context, token.SecretID);
                var exit = await BackUpAsync(loggedIn, plan, context, ended.Token);
                await LogOutAsync(loggedIn, context, cancellationToken);
                return exit;
            }
        );
    }

    private async Task<int> BackUpAsync(
        ApiClient client,
        BackupPlan plan,
        CommandContext context,
        CancellationToken ended
    )
    {
        var agent = new SnapshotAgent(client, Reading, plan, context);
        var isGood =
            plan.Interval == TimeSpan.Zero
                ? await agent.TryBackUpOnceAsync(ended)
                : await agent.RunAsync(_lockKey.Value, int.CreateSaturating(_failuresMax.Value), ended);
        return isGood ? ExitCodes.Success : ExitCodes.Failure;
    }

    private static async Task LogOutAsync(ApiClient client, CommandContext context, CancellationToken cancellationToken)
    {
        try
        {
            await client.Login.LogoutAsync(secret: null, cancellationToken);
        }
        catch (ApiException failure)
        {
            // In a pod, the server may stop before the snapshot agent does. The backups are not affected.
            context.Error.WriteLine($"Warning: The ACL token of the login was not deleted: {failure.Message}");
        }
    }

    private string? Validate(IReadOnlyList<string> arguments, BackupPlan plan)
    {
        if (arguments.Count > 0)
        {
            return "it takes no arguments";
        }

        if (plan.Interval < TimeSpan.Zero || plan.Retain < 0 || _failuresMax.Value < 0)
        {
            return "-interval, -retain and -max-failures cannot be negative";
        }

        if (_requiresKms.Value && _kmsKey.Value.Length == 0)
        {
            return "encryption with KMS needs a key. Set -aws-s3-kms-key, or s3_kms_key in the file";
        }

        return _login.Fault ?? plan.Place.Fault();
    }
}
