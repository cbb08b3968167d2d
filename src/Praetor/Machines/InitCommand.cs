using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Acl.Rules;
using Praetor.Certificates.Issuing;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Cli.Snapshots;
using Praetor.Commands;
using Praetor.Configuration;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;
using Praetor.Platform.Ids;
using Praetor.Platform.Tls;
using Praetor.Processes.Self;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>The command <c>init</c>, which sets up the first server of a secure cluster.</summary>
internal sealed class InitCommand : SetUpCommand
{
    private const int CADays = 20 * 365;
    private const int GossipKeyBytes = 32;

    // With Consul's defaults, /public/..%2fadmin and //admin can pass intentions that are meant to protect /admin.
    private static ReadOnlySpan<byte> MeshEntry =>
        """
        {"Kind": "mesh", "HTTP": {"Incoming": {"RequestNormalization": {"MergeSlashes": true, "PathWithEscapedSlashesAction": "REJECT_REQUEST"}}}}
        """u8;

    private readonly RandomIdSource _ids = new();
    private readonly GoFlag<string> _datacenter;
    private readonly GoFlag<string> _restore;
    private readonly S3Flags _s3;

    public InitCommand()
    {
        _datacenter = Flags.AddString(
            "datacenter",
            "",
            "The name of the datacenter. The default is the name in the existing configuration, or dc1."
        );
        _restore = Flags.AddString(
            "restore",
            "",
            "Rebuilds a cluster from this `backup`, which is the path or the s3:// address of a snapshot. The command "
                + "reads the recovery key from standard input."
        );
        _s3 = new S3Flags(Flags);
    }

    protected override string Usage => "praetor init [options]";

    protected override string Description =>
        """
            Sets up this machine as the first server of a new cluster. The cluster uses
            TLS, gossip encryption, and ACLs that deny by default. DNS gets a read-only
            token, and the servers serve the web UI over HTTPS on port 8501. The command
            prints the management token, the recovery key, and the commands that add other
            machines. If this machine is such a server already, the command only starts the
            agent if necessary, and prints no secrets.

                $ praetor init -bind 10.0.0.11

            After all servers are lost, -restore rebuilds the cluster from one of the
            servers' backups. Client agents and ACL tokens from that backup work again.

                $ praetor init -restore /var/backups/consul/consul-1766750400000000000.snap < recovery.key
            """;

    private string BackupName => Path.GetFileName(_restore.Value);

    /// <summary>Creates a CA for the servers.</summary>
    public static AgentCA CreateCA(TimeProvider time) =>
        AgentCA.Create(new() { Days = CADays }, time.GetUtcNow() - ServerCertificate.ClockMargin);

    protected override async Task WriteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig present,
        CancellationToken cancellationToken
    )
    {
        RejectArguments(arguments);
        if (!_restore.IsSet)
        {
            await CreateAsync(context, files, present, backup: null, cancellationToken);
            return;
        }

        if (_datacenter.IsSet)
        {
            throw new CommandException("Do not pass -datacenter with -restore. The backup determines the datacenter.");
        }

        var address = BackupPlace.IsInS3(_restore.Value) ? _restore.Value : ResolvePath(context, _restore.Value);
        await using var backup = await VerifiedBackup.OpenAsync(context, address, _s3.Access, cancellationToken);
        await ClusterRestore.RequireServersLostAsync(backup.Identity, cancellationToken);
        await CreateAsync(context, files, present, backup, cancellationToken);
    }

    protected override Task<SetUpResult> RepeatAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig existing,
        CancellationToken cancellationToken
    )
    {
        RejectArguments(arguments);
        var differences = files.CompareNode(
            existing,
            Compare(files, existing, isServer: true, ChooseDatacenter(existing))
        );
        if (_restore.IsSet)
        {
            differences.Compare("-restore", files.ReadRestoredBackup(), BackupName);
        }

        differences.RequireNone(SetUpAlready, $"Nothing was changed. {StartOverAdvice}");
        return Task.FromResult(SetUpResult.Unchanged);
    }

    private static void RejectArguments(IReadOnlyList<string> arguments)
    {
        if (arguments.Count > 0)
        {
            throw new CommandException("Should have no non-flag arguments.");
        }
    }

    private string ChooseDatacenter(AgentConfig present) =>
        _datacenter.Value.Length > 0 ? NameCase.Lower(_datacenter.Value) : present.Node.Datacenter;

    /// <summary>
    /// Creates the cluster. A restore also starts with a new CA and gossip key, so that old agents cannot connect while
    /// the state is empty. The empty server would reject their tokens and report that no services exist.
    /// </summary>
    private async Task CreateAsync(
        CommandContext context,
        MachineFiles files,
        AgentConfig present,
        VerifiedBackup? backup,
        CancellationToken cancellationToken
    )
    {
        // The name becomes a node identity, and a DNS label in the server's certificate.
        if (files.Node.Length > 63 || !ObjectNames.IsIdentity(NameCase.Lower(files.Node)))
        {
            throw new CommandException("-node must consist of up to 63 lowercase letters, digits, '-' and '_'.");
        }

        using var signal = EndSignal.IncludingHangUp(context, cancellationToken);
        using var ca = CreateCA(context.Clock);
        using var key = ca.Certificate.GetECDsaPrivateKey();
        var caCertificates = ca.Certificate.ExportCertificatePem() + "\n";
        var admission = new Admission
        {
            Datacenter = backup?.Identity.Datacenter ?? ChooseDatacenter(present),
            Domain = backup?.Identity.Domain ?? present.Node.Domain,
            GossipKey = Convert.ToBase64String(RandomNumberGenerator.GetBytes(GossipKeyBytes)),
            AgentToken = _ids.NewUuid(),
            AuthorityKey = $"{key?.ExportECPrivateKeyPem()}\n",
        };
        try
        {
            await files.WriteAsync(admission, caCertificates);
            var report = await BootstrapAsync(files, admission, caCertificates, backup, signal.Token);
            if (backup is not null)
            {
                await files.ReplaceIdentityAsync(admission, backup.Identity, BackupName);
            }

            context.Output.WriteLine(report);

            // Flush now, so that the setup is undone if the management token cannot be printed.
            context.Output.Flush();
        }
        catch (Exception failure)
            when (failure
                    is CommandException
                        or ApiException
                        or OperationCanceledException
                        or IOException
                        or OutputException
                        or StorageException
            )
        {
            files.DeleteData();
            throw new CommandException(
                $"{failure.Message}\nNo cluster was created. The files that this command wrote have been removed."
            );
        }
    }

    /// <summary>
    /// Runs the server once to create the first tokens, so that neither <c>bootstrap</c> nor the management token stays
    /// in the configuration. Meanwhile, the API listens on a Unix socket in a private directory.
    /// </summary>
    private async Task<string> BootstrapAsync(
        MachineFiles files,
        Admission admission,
        string caCertificates,
        VerifiedBackup? backup,
        CancellationToken cancellationToken
    )
    {
        var (directory, management) = (Directory.CreateTempSubdirectory("praetor-"), _ids.NewUuid());
        try
        {
            var (path, address) = (
                Path.Combine(directory.FullName, "init.hcl"),
                $"unix://{Path.Combine(directory.FullName, "api")}"
            );
            var settings = $$"""
                bootstrap_expect = 1
                addresses { http = {{GoQuote.QuoteWhole(address)}} }
                ports { http = 8500 }
                performance { raft_multiplier = 1 }
                acl { tokens { initial_management = "{{management}}" } }
                backups { enabled = false }
                {{(backup is null ? "" : $"encrypt = {GoQuote.QuoteWhole(admission.GossipKey)}")}}
                """;
            await File.WriteAllTextAsync(path, settings, cancellationToken);
            using var server = new ChildProgram("agent", "-config-dir", files.ConfigDir, "-config-file", path);
            using var client = new ApiClient(new ClientSettings { Address = address, Token = management });
            await ChildProgram.RetryAsync(
                [server],
                () => client.Acl.Tokens.ReadAsync("self", new(), cancellationToken),
                cancellationToken
            );
            if (backup is not null)
            {
                await ClusterRestore.LoadAsync(backup, server, client, files.Node, cancellationToken);
            }

            var own = MachineTokens.CreateAgentToken(
                new() { NodeName = files.Node, Datacenter = admission.Datacenter },
                "Machine that ran init"
            );
            await client.Acl.Tokens.CreateAsync(own with { SecretID = admission.AgentToken }, cancellationToken);
            var advice = backup is null ? await SetDefaultsAsync(client, cancellationToken) : AdviceAfter(backup);
            var invitations = new Invitations(client, backup?.Identity.CACertificates ?? caCertificates);
            return $"{await ReportAsync(files, management, invitations, cancellationToken)}\n\n{advice}";
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    /// <summary>Stores the settings of a new cluster, and returns the end of the command's output.</summary>
    private static async Task<string> SetDefaultsAsync(ApiClient client, CancellationToken cancellationToken)
    {
        await new DnsSetting(client).TurnOnAsync(policy: "", cancellationToken);
        await client.ConfigEntries.WriteAsync(MeshEntry.ToArray(), index: null, cancellationToken);
        var key = await client.Settings.CreateRecoveryKeyAsync(cancellationToken);
        return $"""
            If all servers are lost, the recovery key and a backup rebuild the cluster.
            The key is shown only now, so put it in a secret store outside this cluster:
                {key.Text}

            Next steps:
                praetor status                                  # check the cluster
                praetor settings backups /var/backups/consul    # take a backup every hour
                praetor resolver enable                         # resolve service names on a host
                praetor services token web -node NODE           # create a token for a service
                praetor services add web -port 8080 -mesh -protocol http    # on NODE, with that token
            """;
    }

    private static string AdviceAfter(VerifiedBackup backup) =>
        $"""
            Restored the backup from {backup.Identity.Time}. Your recovery key stays valid.
            Do not start an old server again with its old data.
            If you revoked a node or a token after that backup, revoke it again.
            Backups are paused, so that a rehearsal cannot delete the backups of the real cluster.

            Next steps:
                praetor status                      # check the cluster
                praetor settings backups -resume    # unless this is a rehearsal
            """;

    private static async Task<string> ReportAsync(
        MachineFiles files,
        string management,
        Invitations invitations,
        CancellationToken cancellationToken
    )
    {
        var servers = await invitations.CreateAsync(
            isForServers: true,
            count: null,
            Invitations.DefaultLifetime,
            cancellationToken
        );
        var clients = await invitations.CreateAsync(
            isForServers: false,
            count: null,
            Invitations.DefaultLifetime,
            cancellationToken
        );
        return $"""
            {files.Node} is the first server of {servers.Datacenter}. Its configuration is in {files.ConfigDir}.

            The management token has all permissions. It is shown only now, so put it in a secret store:
                export CONSUL_HTTP_TOKEN={management}

            On two more servers, run `praetor join -` and paste this join token:
                {servers.Text}

            On every other machine, run `praetor join -` and paste this join token:
                {clients.Text}

            Both join tokens expire in an hour. To create new ones, run `praetor machine invite`.

            The web UI: {files.WebUiAddress() ?? "turned off by another configuration file"}
            Its certificate is signed by the CA in {Path.Combine(files.ConfigDir, Invitations.CAFile)}.
            """;
    }
}
