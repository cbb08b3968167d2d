using System.Net;
using Praetor.Cli.Hosts;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Services;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>
/// Creates and removes the three parts of a service instance: its ACL token, its registration and its sidecar. Each
/// part is found by the instance's ID, so a removal also cleans up after a process that was killed. If the client
/// has only a service's token, the instance uses that token, and this class neither creates nor deletes a token.
/// </summary>
internal sealed class ServiceSetup(ApiClient client, HostSystem host, string id)
{
    private const string TokenAdvice =
        "Run `praetor services token` on a server, and put the token that it prints into CONSUL_HTTP_TOKEN on this host.";

    private readonly SidecarUnit _sidecar = new(host, id);

    /// <summary>How long a sidecar may need to pass its health check, which runs every ten seconds.</summary>
    public TimeSpan StartTimeMax { get; init; } = TimeSpan.FromSeconds(60);

    /// <returns>The report for the user.</returns>
    /// <exception cref="CommandException">A step has failed, and the earlier steps were undone.</exception>
    public Task<string> AddAsync(NewService service, CancellationToken cancellationToken) =>
        Rollback.RunAsync(rollback => AddAsync(service, rollback, cancellationToken), $"praetor services remove {id}");

    /// <summary>Deregisters first, so that clients stop using the instance before its sidecar stops.</summary>
    /// <param name="report">Gets a line for each part that was removed.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    public async Task RemoveAsync(Action<string> report, CancellationToken cancellationToken)
    {
        var found = await FindAsync(cancellationToken);

        // A service can change its own metadata, but not the token that shows who has set the service up.
        if (
            found is { Registration: { } other, HasToken: false }
            && other.Meta?.ContainsKey(NewService.MetaKey) != true
        )
        {
            throw new CommandException(
                $"`praetor services add` did not register {id}. Use `praetor services deregister`, or delete the file that defines the service."
            );
        }

        if (found is { Registration: null, HasToken: false } && !_sidecar.Exists)
        {
            throw new CommandException($"There is no service {id} on {found.Node}.");
        }

        if (_sidecar.Exists)
        {
            host.RequireRoot("stop a sidecar");
        }

        if (found.Registration is not null)
        {
            await client.Agent.DeregisterServiceAsync(id, cancellationToken);
            report($"Deregistered {id} from {found.Node}.");
        }

        if (_sidecar.Exists)
        {
            await _sidecar.RemoveAsync();
            report($"Stopped and disabled {_sidecar.Name}.");
        }

        if (found.HasToken)
        {
            await client.Acl.Tokens.DeleteAsync(found.Accessor, cancellationToken);
            report($"Deleted the ACL token {found.Accessor}.");
        }
        else if (found.SuppliedToken is not null)
        {
            report(
                $"The ACL token is still valid. To delete it, run `praetor acl token delete -accessor-id {found.Accessor}` on a server."
            );
        }
        else if (found.Accessor.Length > 0)
        {
            report(
                $"No ACL token was deleted, because none is labelled for {id} on {found.Node}. A token that was created for another node name or ID is still valid. To find it, run `praetor acl token list`."
            );
        }
    }

    private async Task<string> AddAsync(NewService service, Rollback rollback, CancellationToken cancellationToken)
    {
        var found = await FindAsync(cancellationToken);
        if (found.Registration is not null || found.HasToken || _sidecar.Exists)
        {
            throw new CommandException(
                $"{id} already has a registration, an ACL token or a sidecar on {found.Node}. To replace them, first run `praetor services remove {id}`. To add another instance, pass -id."
            );
        }

        if (service.IsInMesh)
        {
            _sidecar.Verify(service.Upstreams);
        }

        // The requests that change something are not cancelled, or they could take effect after their undo.
        var secret = await SecretOfAsync(service, found, rollback);
        rollback.Add(DeregisterIfPresentAsync);
        await client
            .Agent.RegisterServiceAsync(service.Definition(secret), CancellationToken.None)
            .OrFailAsync("Error registering the service");
        if (service.IsInMesh)
        {
            rollback.Add(_sidecar.RemoveAsync);
            await _sidecar.StartAsync(secret);
            if (!await host.WaitUntilAsync(() => IsSidecarUpAsync(cancellationToken), StartTimeMax, cancellationToken))
            {
                throw new CommandException(
                    $"The sidecar did not start to listen. To see why, run `journalctl -u {_sidecar.Name}`."
                );
            }
        }

        var check = (await client.Agent.ChecksAsync(cancellationToken)).GetValueOrDefault($"service:{id}");
        return ReportOf(service, found, check);
    }

    private async Task<Parts> FindAsync(CancellationToken cancellationToken)
    {
        var registration = (await client.Agent.ServicesAsync(cancellationToken)).GetValueOrDefault(id);
        var hasAcls = await client.Acl.IsEnabledAsync(cancellationToken);

        // Without a secret, the agent would describe its own default token.
        if (hasAcls && client.Transport.Secret.Length > 0)
        {
            var own = await client.Acl.Tokens.ReadAsync("self", new(), cancellationToken);
            if (ServiceTokens.FindService(own) is not null)
            {
                // Reading the node's name would need agent:read.
                return new Parts("this node", registration) { Accessor = own.AccessorID, SuppliedToken = own };
            }
        }

        try
        {
            var agent = (await client.Agent.SelfAsync(cancellationToken)).Config;
            var accessor = hasAcls ? ServiceTokens.DeriveAccessorId(agent.Datacenter, agent.NodeName, id) : "";
            var hasToken = hasAcls && await client.Acl.FindTokenAsync(accessor, cancellationToken) is not null;
            return new Parts(agent.NodeName, registration) { Accessor = accessor, HasToken = hasToken };
        }
        catch (ApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException($"{denied.Message}\n{TokenAdvice}");
        }
    }

    /// <summary>The secret that the agent and the sidecar keep; empty without ACLs.</summary>
    private async Task<string> SecretOfAsync(NewService service, Parts parts, Rollback rollback)
    {
        if (parts.SuppliedToken is not { } supplied)
        {
            return parts.Accessor.Length > 0 ? await CreateTokenAsync(service, parts, rollback) : "";
        }

        var owner = ServiceTokens.FindService(supplied);
        if (owner != service.Name)
        {
            throw new CommandException(
                $"The ACL token is for the service {owner}, not for {service.Name}. {TokenAdvice}"
            );
        }

        return supplied.ExpirationTime is { IsZero: false }
            ? throw new CommandException(
                $"The ACL token expires, and the service would then stop working. {TokenAdvice}"
            )
            : client.Transport.Secret;
    }

    private async Task<string> CreateTokenAsync(NewService service, Parts parts, Rollback rollback)
    {
        var token = ServiceTokens.New(parts.Accessor, service, parts.Node);
        rollback.Add(async () =>
        {
            // A token with another secret belongs to a command that ran at the same time.
            if ((await client.Acl.FindTokenAsync(parts.Accessor, CancellationToken.None))?.SecretID == token.SecretID)
            {
                await client.Acl.Tokens.DeleteAsync(parts.Accessor, CancellationToken.None);
            }
        });
        await client.Acl.Tokens.CreateAsync(token, CancellationToken.None).OrFailAsync("Error creating the ACL token");
        return token.SecretID;
    }

    private async Task DeregisterIfPresentAsync()
    {
        if ((await client.Agent.ServicesAsync(CancellationToken.None)).ContainsKey(id))
        {
            await client.Agent.DeregisterServiceAsync(id, CancellationToken.None);
        }
    }

    /// <summary>
    /// The first check of a sidecar connects to its port. The second repeats the health of the service, which may not
    /// be running yet.
    /// </summary>
    private async Task<bool> IsSidecarUpAsync(CancellationToken cancellationToken) =>
        (await client.Agent.ChecksAsync(cancellationToken)).GetValueOrDefault($"service:{id}-sidecar-proxy:1")
            is { Status: "passing" };

    private string ReportOf(NewService service, Parts parts, HealthCheck? check)
    {
        List<string> lines = [$"Added the service {service.Name} on {parts.Node}."];
        if (parts.Accessor.Length > 0)
        {
            lines.Add($"  Token:     {parts.Accessor}, with the service identity {service.Name}");
        }

        if (check is not null)
        {
            lines.Add($"  Check:     {StateOf(check)}");
        }

        if (service.IsInMesh)
        {
            lines.Add($"  Sidecar:   {_sidecar.Name} is listening");
        }

        lines.AddRange(
            service.Upstreams.Select(it =>
                $"  Upstream:  {it.Service} at 127.0.0.1:{it.Port}. To allow the calls, run `praetor intention create {ShellWord.OfArguments(service.Name, it.Service)}`."
            )
        );
        return string.Join('\n', lines);
    }

    private static string StateOf(HealthCheck check) =>
        check switch
        {
            { Status: "passing" } => "passing",
            { Output: "" } => "has not run yet. To see its result, run `praetor health`.",
            _ => $"{check.Status}: {Columns.Printable(check.Output.Split('\n')[0])}",
        };

    /// <summary>What exists of the instance on the agent and the servers.</summary>
    private sealed record Parts(string Node, AgentService? Registration)
    {
        /// <summary>The accessor that the instance's token has or would have; empty without ACLs.</summary>
        public string Accessor { get; init; } = "";

        /// <summary>Whether the instance has a token that a removal must delete.</summary>
        public bool HasToken { get; init; }

        /// <summary>The client's own token, if it is a service's token.</summary>
        public AclToken? SuppliedToken { get; init; }
    }
}
