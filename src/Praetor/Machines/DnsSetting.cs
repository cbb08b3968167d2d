using Praetor.Acl.Rules;
using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.Model.Settings;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>Creates, changes and deletes the cluster's DNS token, with Consul's ACL API.</summary>
/// <param name="client">A client whose token has <c>acl:write</c>.</param>
internal sealed class DnsSetting(ApiClient client)
{
    // A policy instead of the templated policy builtin/dns, which Consul 1.16 would drop from the token.
    private const string DefaultPolicy = "praetor-dns";

    private const string DefaultRules = """
        node_prefix "" { policy = "read" }
        service_prefix "" { policy = "read" }
        query_prefix "" { policy = "read" }

        """;

    /// <summary>
    /// Creates or updates the DNS token. An existing token keeps its secret, so DNS is not interrupted.
    /// </summary>
    /// <param name="policy">The name of the token's policy; empty for one that reads all nodes and services.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    /// <exception cref="CommandException">The policy is missing, or allows more than DNS needs.</exception>
    public async Task<CommandOutcome> TurnOnAsync(string policy, CancellationToken cancellationToken)
    {
        var found = await PolicyAsync(policy, cancellationToken);
        if (DnsPolicy.Validate(found.Name, found.Rules) is { } fault)
        {
            throw new CommandException($"Nothing was changed, because every node gets the DNS token, and {fault}.");
        }

        var existing = await client.Acl.FindTokenAsync(DnsAccess.Accessor, cancellationToken);
        if (
            existing
                is {
                    Policies: [var only],
                    Roles: null or [],
                    ServiceIdentities: null or [],
                    NodeIdentities: null or [],
                    TemplatedPolicies: null or []
                }
            && only.ID == found.ID
        )
        {
            return CommandOutcome.Unchanged($"the cluster's DNS token already has the policy {found.Name}.");
        }

        // A global token, so that DNS also finds the services of other datacenters.
        var token = new AclToken
        {
            AccessorID = DnsAccess.Accessor,
            Description = "DNS token of the cluster, see `praetor settings dns`",
            Policies = [new() { ID = found.ID }],
        };
        await (
            existing is null
                ? client.Acl.Tokens.CreateAsync(token, cancellationToken)
                : client.Acl.Tokens.UpdateAsync(DnsAccess.Accessor, token, cancellationToken)
        );
        return CommandOutcome.Changed(
            $"The cluster's DNS token has the policy {found.Name}. Agents with machines.use_cluster_dns_token use it."
        );
    }

    public async Task<CommandOutcome> TurnOffAsync(CancellationToken cancellationToken)
    {
        // Validate the user's token first. With a mistyped token, the DNS token would seem to be deleted already.
        await client.Acl.Tokens.ReadAsync("self", new(), cancellationToken);
        if (await client.Acl.FindTokenAsync(DnsAccess.Accessor, cancellationToken) is null)
        {
            return CommandOutcome.Unchanged("the cluster has no DNS token.");
        }

        await client.Acl.Tokens.DeleteAsync(DnsAccess.Accessor, cancellationToken);
        return CommandOutcome.Changed("The cluster has no DNS token.");
    }

    private async Task<AclPolicy> PolicyAsync(string name, CancellationToken cancellationToken)
    {
        if (name.Length > 0)
        {
            return await client.Acl.Policies.FindByNameAsync(name, new(), cancellationToken)
                ?? throw new CommandException(
                    $"There is no policy {name}. Create it with `praetor acl policy create`."
                );
        }

        var all = new AclPolicy
        {
            Name = DefaultPolicy,
            Description = "Lets DNS find all nodes, services and prepared queries",
            Rules = DefaultRules,
        };
        return await client.Acl.Policies.FindByNameAsync(DefaultPolicy, new(), cancellationToken)
            ?? await client.Acl.Policies.CreateAsync(all, cancellationToken);
    }
}
