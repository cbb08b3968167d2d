using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.Agent.Membership;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Commands;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Configuration.Sources;
using Praetor.Files;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Model.Machines;
using Praetor.Model.Recovery;
using Praetor.Platform.Files;
using Praetor.Platform.Ids;
using Praetor.Platform.Network;
using Praetor.Platform.Storage;
using Praetor.Sockets;
using static Praetor.Foundation.Text.GoQuote;

namespace Praetor.Machines;

/// <summary>
/// The configuration that <c>init</c> and <c>join TOKEN</c> write. Only their owner can read the files.
/// </summary>
internal sealed partial record MachineFiles
{
    private const string Settings = "praetor.hcl";
    private const string Role = "praetor-role.hcl";
    private const string Secrets = "praetor-secrets.hcl";
    private const string CAKey = "tls/servers-ca-key.pem";
    private const string Certificate = "server.pem";

    // Has the name of the backup from which `init -restore` has rebuilt the cluster.
    private const string RestoredFrom = "tls/restored-from";

    // Exists during a setup, so that a repeated command does not take the files of a killed setup for complete.
    private const string Unfinished = "tls/set-up.unfinished";

    private static readonly string[] Names = [Settings, Role, Secrets, CAKey, Invitations.CAFile, RestoredFrom];

    public required string ConfigDir { get; init; }

    public required string DataDir { get; init; }

    public required string Node { get; init; }

    public required string Bind { get; init; }

    /// <summary>The value that is written for <c>ports.server</c>; null to leave that setting alone.</summary>
    public int? ServerPort { get; init; }

    private string OwnSettings =>
        $"""
            node_name  = {QuoteWhole(Node)}
            data_dir   = {QuoteWhole(DataDir)}
            bind_addr  = {QuoteWhole(Bind)}
            """;

    /// <summary>Waits until no other <c>init</c> or <c>join</c> uses the configuration directory.</summary>
    public Task<IDisposable> LockAsync(CommandContext context, CancellationToken cancellationToken)
    {
        // The lock is in a subdirectory, because an agent warns about unknown files in its configuration directory.
        var disk = new FileDisk(ConfigDir);
        disk.CreateDirectory("tls");
        return CommandLocks.WaitAsync(context, disk, "tls/set-up.lock", cancellationToken);
    }

    /// <summary>Runs the setup, and removes the written files if the setup fails. The caller holds the lock.</summary>
    /// <param name="write">Gets the result of <see cref="PrepareAsync"/>.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async Task SetUpAsync(Func<AgentConfig, Task> write)
    {
        var present = await PrepareAsync();
        await WriteAsync(Unfinished, "");
        try
        {
            await write(present);
        }
        catch
        {
            Delete();
            File.Delete(GetPath(Unfinished));
            throw;
        }

        File.Delete(GetPath(Unfinished));
        new FileDisk(ConfigDir).SyncDirectory("tls");
    }

    /// <summary>
    /// Writes the files without secrets and removes them again. This detects a full disk, conflicting settings or a
    /// wrong address before the node name is used up.
    /// </summary>
    public async Task RehearseAsync(JoinToken token, string domain)
    {
        await WriteAsync(
            new Admission
            {
                Datacenter = token.Datacenter,
                Domain = domain,
                AgentToken = "rehearsal",
                AuthorityKey = token.IsForServers ? "\n" : "",
            },
            "\n"
        );
        var config = Load();
        RequireOwnAddress(config.Addresses.Bind);
        if (config.Node.Bootstrap)
        {
            throw new CommandException(
                $"Another file in {ConfigDir} sets bootstrap or bootstrap_expect = 1. Remove that setting, because "
                    + "this server would start a second cluster, whose ACL system anyone could bootstrap."
            );
        }

        Delete();
    }

    /// <summary>Tries to bind, because the list of network interfaces omits usable addresses such as 127.0.0.2.</summary>
    public static void RequireOwnAddress(IPAddress address)
    {
        try
        {
            ListenSockets.Bind(new IPEndPoint(address, 0), SocketType.Dgram).Dispose();
        }
        catch (SocketException failure)
        {
            throw new CommandException(
                $"The agent cannot listen on {address}: {SocketErrors.Describe(failure)}. Pass an address of this host in -bind."
            );
        }
    }

    /// <summary>
    /// Checks for local problems before contacting the servers, because they admit each node name only once.
    /// </summary>
    /// <returns>The operator's existing configuration, with this node's name, data directory and address.</returns>
    /// <exception cref="CommandException">An agent is already set up here, or the configuration is invalid.</exception>
    private async Task<AgentConfig> PrepareAsync()
    {
        if (
            Names.Select(GetPath).Concat(DataEntries().Select(static it => it.FullName)).FirstOrDefault(Path.Exists) is
            { } found
        )
        {
            throw new CommandException(
                $"This machine seems to be set up already: {found} exists. Nothing was changed.\nIf an init or join was killed here and no agent has run since, empty {DataDir}, and remove from {ConfigDir}: {string.Join(' ', Names)}"
            );
        }

        await RequireWritableAsync();
        return Load(OwnSettings);
    }

    /// <exception cref="StorageException">A directory is full or read-only.</exception>
    public async Task RequireWritableAsync()
    {
        foreach (var disk in new FileDisk[] { new(ConfigDir), new(DataDir) })
        {
            disk.CreateDirectory("");
            disk.Delete(await ReplacedFile.PrepareAsync(disk, Settings, "\n"u8.ToArray()));
        }
    }

    /// <exception cref="CommandException">Other files in the directory conflict with these settings.</exception>
    public async Task WriteAsync(Admission admission, string caCertificates)
    {
        await WriteAsync(Invitations.CAFile, caCertificates);
        if (admission.AuthorityKey.Length > 0)
        {
            await WriteAsync(CAKey, admission.AuthorityKey);
        }

        await WriteSecretsAsync(admission);
        await WriteAsync(Settings, FormatSettings(admission));
        await WriteAsync(
            Role,
            admission.AuthorityKey.Length > 0 ? ServerSettings() : "server = false\nauto_encrypt { tls = true }\n"
        );
        var config = Load();
        if (OverriddenIn(config, admission) is { } key)
        {
            throw new CommandException($"Another file in {ConfigDir} overrides {key} of {Settings}.");
        }

        if (config.Acl.Agent != admission.AgentToken)
        {
            throw new CommandException(
                $"Another file in {ConfigDir} overrides the agent token. Remove acl.tokens.agent from that file."
            );
        }

        if (config is { Node.Server: true, Acl.DefaultToken.Length: > 0 })
        {
            throw new CommandException(
                $"Another file in {ConfigDir} sets acl.tokens.default. Remove that setting, because every client "
                    + "that reaches this server's HTTPS port would get that token."
            );
        }
    }

    public ValueTask WriteSecretsAsync(Admission admission) =>
        WriteAsync(
            Secrets,
            $$"""
            machines {
              # A rotation does not update this key. The current keys are in the data directory.
              initial_gossip_key = {{QuoteWhole(admission.GossipKey)}}
            }
            acl {
              tokens {
                agent = {{QuoteWhole(admission.AgentToken)}}
                # For this agent alone, while no server can check a token: praetor status, reload, leave.
                agent_recovery = {{QuoteWhole(new RandomIdSource().NewUuid())}}
              }
            }

            """
        );

    /// <summary>Installs a backup's CA and gossip keys. The server must be stopped.</summary>
    /// <param name="admission">The admission with which the files were written before.</param>
    /// <param name="backup">The file name of the backup.</param>
    public async Task ReplaceIdentityAsync(Admission admission, ClusterIdentity identity, string backup)
    {
        await WriteAsync(RestoredFrom, backup);
        var keys = identity.GossipKeys ?? [];
        await WriteAsync(
            admission with
            {
                GossipKey = keys[0],
                AuthorityKey = identity.CAKey,
            },
            identity.CACertificates
        );
        var disk = new FileDisk(DataDir);
        await AgentPools.SaveKeysAsync(disk, keys, isServer: true);
        disk.Delete(Certificate);
        disk.SyncDirectory("");
    }

    /// <summary>The URL of a server's web UI in the written files; null if another file turns it off.</summary>
    public string? WebUiAddress()
    {
        var config = Load();
        if (!config.Ui.IsServed || config.Addresses.Https is not [{ EndPoint: { } listener }, ..])
        {
            return null;
        }

        var isWildcard = listener.Address.IsUnspecified();
        return $"https://{new IPEndPoint(isWildcard ? config.Addresses.Advertise : listener.Address, listener.Port)}/";
    }

    private string? OverriddenIn(AgentConfig config, Admission admission)
    {
        if (config.Node.DataDirectory != DataDir)
        {
            return "data_dir";
        }

        if (config.Node.Name != Node)
        {
            return "node_name";
        }

        if (config.Node.Datacenter != admission.Datacenter)
        {
            return "datacenter";
        }

        if (config.Acl is not { Enabled: true, Settings.DefaultPolicy: "deny" })
        {
            return "acl";
        }

        if (config.Encryption is not { VerifyIncoming: true, VerifyOutgoing: true })
        {
            return "the encryption of gossip";
        }

        if (!config.Tls.Rpc.VerifiesServerName || (config.Node.Server && !config.Tls.Rpc.VerifiesIncoming))
        {
            return "tls.internal_rpc";
        }

        return null;
    }

    /// <summary>
    /// Undoes a failed attempt. <see cref="PrepareAsync"/> has checked that none of the files existed before.
    /// </summary>
    private void Delete() => Array.ForEach(Names, name => File.Delete(GetPath(name)));

    /// <summary>Removes the data that the server has written during a failed <c>init</c>.</summary>
    /// <exception cref="StorageException">
    /// Another agent has started on the directory meanwhile; nothing is removed.
    /// </exception>
    public void DeleteData()
    {
        using var held = new FileDisk(DataDir).Lock(DataDirectory.LockFile);
        DataEntries().OfType<DirectoryInfo>().ToList().ForEach(static directory => directory.Delete(recursive: true));
        DataEntries().ForEach(static file => file.Delete());
    }

    private List<FileSystemInfo> DataEntries() =>
        Directory.Exists(DataDir)
            ?
            [
                .. new DirectoryInfo(DataDir)
                    .GetFileSystemInfos()
                    .Where(it => it.Name is not ("lost+found" or DataDirectory.LockFile) && !HoldsConfiguration(it)),
            ]
            : [];

    private bool HoldsConfiguration(FileSystemInfo entry) =>
        HostPath
            .MakeAbsoluteAsText(GetPath(CAKey))
            .StartsWith(entry.FullName + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    /// <exception cref="CommandException">The configuration is invalid.</exception>
    public AgentConfig Load(params string[] fragments)
    {
        var outcome = AgentConfigLoader.Load(
            new ConfigInput { Paths = [ConfigDir], Fragments = fragments },
            new ConfigFiles(),
            new MachineNetwork()
        );
        return outcome.Config ?? throw new CommandException(outcome.ErrorText);
    }

    private string FormatSettings(Admission admission) =>
        $$"""
            # Written once, by `praetor init` or `praetor join`. Edit it like any other configuration.
            {{OwnSettings}}
            datacenter = {{QuoteWhole(admission.Datacenter)}}
            domain     = {{QuoteWhole(admission.Domain)}}
            retry_join = [{{string.Join(", ", (admission.Servers ?? []).Select(static it => QuoteWhole(it)))}}]
            machines {
              remember_servers       = true
              restrict_remote_checks = true
              use_cluster_dns_token  = true
            }
            ui_config { enabled = true }
            ports { grpc = 8502{{(ServerPort is { } port ? FormattableString.Invariant($", server = {port}") : "")}} }
            acl {
              enabled                  = true
              default_policy           = "deny"
              enable_token_persistence = true
            }
            tls {
              internal_rpc {
                ca_file                = {{QuoteWhole(GetPath(Invitations.CAFile))}}
                verify_outgoing        = true
                verify_server_hostname = true
              }
            }

            """;

    private string ServerSettings() =>
        $$"""
            server = true
            auto_encrypt { allow_tls = true }
            machines { ca_key_file = {{QuoteWhole(GetPath(CAKey))}} }
            tls {
              internal_rpc {
                # The server writes and renews this file.
                cert_file       = {{QuoteWhole(Path.Combine(DataDir, Certificate))}}
                key_file        = {{QuoteWhole(Path.Combine(DataDir, Certificate))}}
                verify_incoming = true
              }
              https {
                cert_file = {{QuoteWhole(Path.Combine(DataDir, Certificate))}}
                key_file  = {{QuoteWhole(Path.Combine(DataDir, Certificate))}}
              }
            }
            # The web UI, the metrics and the rest of the API, for other hosts. ACLs apply to every request.
            addresses { https = {{QuoteWhole(Bind)}} }
            ports { https = 8501 }
            telemetry {
              prometheus_retention_time = "60s"
              disable_hostname          = true
            }

            """;

    private ValueTask WriteAsync(string name, string text) =>
        ReplacedFile.WriteAsync(new FileDisk(ConfigDir), name, Encoding.UTF8.GetBytes(text));

    private string GetPath(string name) => Path.Combine(ConfigDir, name);
}
