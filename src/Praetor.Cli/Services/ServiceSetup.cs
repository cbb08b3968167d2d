using System.Net;
using Praetor.Cli.Hosts;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>
/// Creates and removes the three parts of a service or gateway instance: its ACL token, its registration and its proxy.
/// Each part is found by the instance's ID, so a removal also cleans up after a process that was killed. If the client
/// has only an instance's token, the instance uses that token, and this class neither creates nor deletes a token.
/// </summary>
internal sealed class ServiceSetup(ApiClient client, HostSystem host, SetupKind kind, string id)
{
    private readonly ProxyUnit _proxy = new(host, kind, id);

    /// <summary>How long a proxy may need to pass its health check, which runs every ten seconds.</summary>
    public TimeSpan StartTimeMax { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Compares the files of <see cref="BeforeStart"/>. It runs only if the instance exists.</summary>
    public Action<Differences>? CompareFiles { get; set; }

    /// <summary>Writes further files for a new proxy. It runs only if the instance did not exist before.</summary>
    public Action? BeforeStart { get; set; }

    private string TokenAdvice =>
        _proxy.Exists
            ? $"To use the token of {id}, pass -token-file {_proxy.TokenFile}."
            : $"Run `{kind.Command} token` on a server, and put the token that it prints into CONSUL_HTTP_TOKEN on this host.";

    /// <exception cref="CommandException">
    /// The instance exists with other settings, or a step has failed and the earlier steps were undone.
    /// </exception>
    public Task<CommandOutcome> AddAsync(NewService service, CancellationToken cancellationToken) =>
        Rollback.RunAsync(
            async rollback =>
            {
                var protocol = new ServiceProtocol(client, service.Name);
                var lacksProtocol =
                    service.Protocol.Length > 0 && !await protocol.IsSetAsync(service.Protocol, cancellationToken);
                var outcome = await AddAsync(service, rollback, cancellationToken);
                if (!lacksProtocol)
                {
                    return outcome;
                }

                // This is the last step, because other instances could depend on the protocol before an undo.
                await protocol.SetAsync(service.Protocol, cancellationToken);
                return CommandOutcome.Changed(
                    outcome.IsChange
                        ? outcome.Output
                        : $"Set the protocol of the service {service.Name} to {service.Protocol}."
                );
            },
            $"{kind.Command} remove {id}"
        );

    /// <summary>Deregisters first, so that clients stop using the instance before its proxy stops.</summary>
    /// <param name="report">Gets a line for each part that was removed.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    /// <returns>False if no part exists.</returns>
    public async Task<bool> RemoveAsync(Action<string> report, CancellationToken cancellationToken)
    {
        var found = await FindAsync(cancellationToken);
        RequireOwn(found);
        if (found is { Registration: null, HasToken: false } && !_proxy.Exists)
        {
            return false;
        }

        if (_proxy.Exists)
        {
            host.RequireRoot($"stop a {kind.Proxy}");
        }

        if (found.Registration is not null)
        {
            await client.Agent.DeregisterServiceAsync(id, cancellationToken);
            report($"Deregistered {id} from {found.Node}.");
        }

        if (_proxy.Exists)
        {
            await _proxy.RemoveAsync();
            report($"Stopped and disabled {_proxy.Name}.");
        }

        if (found.OlderToken is { } older)
        {
            await client.Acl.Tokens.DeleteAsync(older.AccessorID, cancellationToken);
            report($"Deleted the ACL token {older.AccessorID}.");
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

        return true;
    }

    /// <summary>Adds the instance as one step of a larger change.</summary>
    public async Task<CommandOutcome> AddAsync(
        INewInstance service,
        Rollback rollback,
        CancellationToken cancellationToken
    )
    {
        var found = await FindAsync(cancellationToken);
        if (found is { Registration: null, HasToken: true } && !_proxy.Exists)
        {
            // For example, the host was rebuilt. `gateway remove` would also delete the routes and the certificate.
            throw new CommandException(
                $"{id} already has an ACL token for {found.Node}. Put that token into CONSUL_HTTP_TOKEN, or first run `praetor acl token delete -accessor-id {found.Accessor}`."
            );
        }

        if (found.Registration is { } registration)
        {
            return await CompareAsync(service, found, registration, cancellationToken);
        }

        if (_proxy.Exists)
        {
            throw new CommandException(
                $"{id} has a proxy on {found.Node}, but no registration. First run `{kind.Command} remove {id}`."
            );
        }

        if (service.ProxyCheckId is not null)
        {
            _proxy.Verify(service.ProxyAddresses);
        }

        // The requests that change something are not cancelled, or they could take effect after their undo.
        var secret = found is { SuppliedToken: null, Accessor.Length: > 0 }
            ? await CreateTokenAsync(service, found, rollback)
            : FindExistingSecret(service, found);
        rollback.Add(DeregisterIfPresentAsync);
        await client
            .Agent.RegisterServiceAsync(service.Definition(secret), CancellationToken.None)
            .OrFailAsync($"Error registering the {kind.Noun}");
        if (service.ProxyCheckId is { } listens)
        {
            BeforeStart?.Invoke();
            rollback.Add(_proxy.RemoveAsync);
            await _proxy.StartAsync(secret);
            if (
                !await host.WaitUntilAsync(
                    () => IsPassingAsync(listens, cancellationToken),
                    StartTimeMax,
                    cancellationToken
                )
            )
            {
                throw new CommandException(
                    $"The {kind.Proxy} did not start to listen. To see why, run `journalctl -u {_proxy.Name}`."
                );
            }
        }

        var check = (await client.Agent.ChecksAsync(cancellationToken)).GetValueOrDefault($"service:{id}");
        return CommandOutcome.Changed(FormatReport(service, found, check));
    }

    /// <summary>Registers a service again. Its checks keep their results, and only a new token restarts its sidecar.</summary>
    public async Task<CommandOutcome> UpdateAsync(ServiceChange change, CancellationToken cancellationToken)
    {
        var found = await FindAsync(cancellationToken);

        // The token proves nothing here, because `services token` also creates it for a service from a file.
        RequireOwn(found with { Token = null });
        var registration =
            found.Registration ?? throw new CommandException($"There is no service {id} on {found.Node}.");
        RequireTokenOwner(found, registration);
        var existing = await ReadInstanceAsync(registration, cancellationToken);
        var before = NewService.FromRegistered(registration, existing.Sidecar);
        var isEmpty = change.IsEmpty;
        change = change.CompleteFrom(existing.Check);
        var service = change.ApplyTo(before);

        // Without -check, the check stays. Credentials in -check cannot be compared, and may be new.
        var compared = change.Check.Length == 0 ? existing with { Check = null } : existing;
        var newSecret = FindNewSecret(service, found, existing, isRequested: isEmpty);
        if (
            newSecret is null
            && service.CompareWith(compared).IsEmpty
            && service.CheckUrl() is not { UserInfo.Length: > 0 }
        )
        {
            return CommandOutcome.Unchanged($"the service {id} already has these settings.");
        }

        if (_proxy.Exists)
        {
            _proxy.Verify(service.ProxyAddresses.Except(before.ProxyAddresses));
        }

        // The token file is empty if the service was added before ACLs were enabled.
        var stored = host.Read(_proxy.TokenFile)?.Trim();
        var secret = newSecret ?? (stored?.Length > 0 ? stored : FindExistingSecret(service, found));

        // The registration comes last, because a repeated command recognizes the old token by the registration.
        if (newSecret is not null && _proxy.Exists)
        {
            await _proxy.ReplaceTokenAsync(newSecret);
        }

        // A check has its own copy of the token, so it gets a new token only if it is registered again.
        var keptCheck = newSecret is not null && change.Check.Length == 0 ? existing.Check : null;
        var url = keptCheck is null ? change.Check : NewService.ReadCheck(keptCheck);
        await client.Agent.RegisterServiceAsync(
            (service with { Check = url ?? "" }).Definition(secret),
            cancellationToken
        );
        List<string> lines =
        [
            $"Updated the service {id} on {found.Node}.",
            .. change.Upstreams.Select(service.DescribeUpstream),
        ];
        if (newSecret is not null)
        {
            lines.Add($"  Token:     replaced with {found.Accessor}");
        }

        if (url is null)
        {
            lines.Add(
                "  Check:     still has the old token. Before you delete that token, repeat the command with the check's URL and credentials in -check."
            );
        }

        if (service.Port != before.Port && change.Check.Length == 0)
        {
            lines.Add("  Check:     unchanged. If the check uses the old port, also pass -check.");
        }

        return CommandOutcome.Changed(string.Join('\n', lines));
    }

    /// <summary>Returns the secret that replaces the instance's token, or null if that token stays.</summary>
    /// <param name="isRequested">
    /// Whether the command has no other change to make. Otherwise only the token that <c>services token</c> has created
    /// for this instance counts, because a deployment may update a service with a temporary token.
    /// </param>
    private string? FindNewSecret(NewService service, Parts found, RegisteredInstance existing, bool isRequested)
    {
        var isOffered = found.SuppliedToken is { } supplied
            ? isRequested || supplied.Description.StartsWith($"Service {id} on ", StringComparison.Ordinal)
            : isRequested || Guid.TryParse(found.Token?.SecretID, out _);
        return
            isOffered && FindExistingSecret(service, found) is { Length: > 0 } secret && existing.HasOtherToken(secret)
            ? secret
            : null;
    }

    private async Task<CommandOutcome> CompareAsync(
        INewInstance wanted,
        Parts found,
        AgentService registration,
        CancellationToken cancellationToken
    )
    {
        RequireOwn(found);
        RequireTokenOwner(found, registration);
        var existing = await ReadInstanceAsync(registration, cancellationToken);
        var hasProxy = existing.Sidecar is not null || kind == SetupKind.Gateway;
        var differences = wanted
            .CompareWith(existing)
            .AddIf(hasProxy && !await _proxy.IsEnabledAsync(), $"{_proxy.Name} is not enabled")
            .AddIf(existing.HasOtherToken(FindExistingSecret(wanted, found)), "it uses another ACL token");
        CompareFiles?.Invoke(differences);
        differences.RequireNone(
            $"{id} already exists on {found.Node}",
            $"Change it with `{kind.Command} update`, or first run `{kind.Command} remove {id}`."
                + (kind == SetupKind.Service ? " To add another instance, pass -id." : "")
        );
        var advice = (wanted as NewService)?.CheckUrl() is { UserInfo.Length: > 0 }
            ? $" The credentials in -check were not compared. To change them, use `{kind.Command} update`."
            : "";
        return CommandOutcome.Unchanged($"the {kind.Noun} {id} already exists on {found.Node}.{advice}");
    }

    private async Task<RegisteredInstance> ReadInstanceAsync(
        AgentService service,
        CancellationToken cancellationToken
    ) =>
        new(
            service,
            (await client.Agent.ServicesAsync(cancellationToken)).GetValueOrDefault($"{id}-sidecar-proxy")?.Proxy,
            (await client.Agent.ChecksAsync(cancellationToken)).GetValueOrDefault($"service:{id}")
        );

    /// <summary>A service can change its own registration, but not the token that shows who has set it up.</summary>
    private void RequireOwn(Parts found)
    {
        if (found is not { Registration: { } other, HasToken: false })
        {
            return;
        }

        if (other.Meta?.ContainsKey(NewService.MetaKey) != true || other.Kind == ServiceKinds.ConnectProxy)
        {
            throw new CommandException(
                $"`{kind.Command} add` did not register {id}. Use `praetor services register` and `praetor services deregister`, or change the file that defines it."
            );
        }

        var actual = other.Kind == ServiceKinds.Typical ? SetupKind.Service : SetupKind.Gateway;
        if (actual != kind)
        {
            throw new CommandException($"{id} is a {actual.Noun}. Use `{actual.Command}` instead.");
        }
    }

    /// <summary>Any service can register an unused ID, and must not get the token that was created for that ID.</summary>
    private void RequireTokenOwner(Parts found, AgentService registration)
    {
        if (
            kind == SetupKind.Service
            && (found.SuppliedToken ?? found.Token)?.ServiceIdentities is [var first, ..] identities
            && !identities.Any(it => it.ServiceName == registration.Service)
        )
        {
            throw new CommandException(
                $"The ACL token is for the service {first.ServiceName}, but {id} is registered as the service {Columns.Printable(registration.Service)}. Use the token of that service, or first run `praetor services deregister -id {id}`."
            );
        }
    }

    private async Task<Parts> FindAsync(CancellationToken cancellationToken)
    {
        var registration = (await client.Agent.ServicesAsync(cancellationToken)).GetValueOrDefault(id);
        var hasAcls = await client.Acl.IsEnabledAsync(cancellationToken);
        if (hasAcls && await ServiceTokens.FindSuppliedAsync(client, kind, cancellationToken) is { } own)
        {
            // Reading the node's name would need agent:read.
            return new Parts("this node", registration) { Accessor = own.AccessorID, SuppliedToken = own };
        }

        try
        {
            var agent = (await client.Agent.SelfAsync(cancellationToken)).Config;
            var accessors = hasAcls ? ServiceTokens.DeriveAccessorIds(kind, agent.Datacenter, agent.NodeName, id) : [];
            var tokens = await ServiceTokens.ListAsync(client, accessors, cancellationToken);
            return new Parts(agent.NodeName, registration)
            {
                Accessor = tokens.FirstOrDefault()?.AccessorID ?? accessors.FirstOrDefault(""),
                Token = tokens.FirstOrDefault(),
                OlderToken = tokens.ElementAtOrDefault(1),
            };
        }
        catch (ApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException($"{denied.Message}\n{TokenAdvice}");
        }
    }

    /// <summary>The secret that the agent and the proxy keep; empty without ACLs.</summary>
    private string FindExistingSecret(INewInstance service, Parts parts)
    {
        if (parts.Accessor.Length == 0)
        {
            return "";
        }

        if (parts.SuppliedToken is not { } supplied)
        {
            // Without a secret, the agent would store the operator's token. Without acl:write, the secret is hidden.
            return parts.Token is { SecretID: var secret } && Guid.TryParse(secret, out _)
                ? secret
                : throw new CommandException(
                    $"The ACL token of {id} cannot be read. Put that token into CONSUL_HTTP_TOKEN."
                );
        }

        var owner = ServiceTokens.FindOwner(kind, supplied);
        if (owner != service.Name)
        {
            throw new CommandException(
                $"The ACL token is for the {kind.Noun} {owner}, not for {service.Name}. {TokenAdvice}"
            );
        }

        return supplied.ExpirationTime is { IsZero: false }
            ? throw new CommandException(
                $"The ACL token expires, and the {kind.Noun} would then stop working. {TokenAdvice}"
            )
            : client.Transport.Secret;
    }

    private async Task<string> CreateTokenAsync(INewInstance service, Parts parts, Rollback rollback)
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

    private async Task<bool> IsPassingAsync(string checkId, CancellationToken cancellationToken) =>
        (await client.Agent.ChecksAsync(cancellationToken)).GetValueOrDefault(checkId) is { Status: "passing" };

    private string FormatReport(INewInstance service, Parts parts, HealthCheck? check)
    {
        List<string> lines = [$"Added the {kind.Noun} {service.Name} on {parts.Node}."];
        if (parts.Accessor.Length > 0)
        {
            var identity = kind == SetupKind.Service ? $", with the service identity {service.Name}" : "";
            lines.Add($"  Token:     {parts.Accessor}{identity}");
        }

        if (check is not null)
        {
            lines.Add($"  Check:     {DescribeState(check)}");
        }

        lines.AddRange(service.Describe(_proxy.Name));
        return string.Join('\n', lines);
    }

    private static string DescribeState(HealthCheck check) =>
        check switch
        {
            { Status: "passing" } => "passing",
            { Output: "" } => "has not run yet. If it fails, `praetor health` shows why.",
            _ => $"{check.Status}: {Columns.Printable(check.Output.Split('\n')[0])}",
        };

    /// <summary>What exists of the instance on the agent and the servers.</summary>
    private sealed record Parts(string Node, AgentService? Registration)
    {
        /// <summary>The accessor that the instance's token has or would have; empty without ACLs.</summary>
        public string Accessor { get; init; } = "";

        /// <summary>The instance's token, which a removal must delete.</summary>
        public AclToken? Token { get; init; }

        /// <summary>The token that <c>-rotate</c> has superseded, until someone deletes it.</summary>
        public AclToken? OlderToken { get; init; }

        public bool HasToken => Token is not null;

        /// <summary>The client's own token, if it is an instance's token.</summary>
        public AclToken? SuppliedToken { get; init; }
    }
}
