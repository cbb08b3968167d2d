using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>What exists in the scope of a new team. The team's roles are global, so all datacenters count.</summary>
internal sealed class TeamInventory
{
    private static readonly string[] GatewayKinds =
    [
        ConfigEntryKinds.ApiGateway,
        ConfigEntryKinds.IngressGateway,
        ConfigEntryKinds.TerminatingGateway,
    ];

    private static readonly string[] ServiceEntryKinds =
    [
        ConfigEntryKinds.ServiceDefaults,
        ConfigEntryKinds.ServiceIntentions,
        ConfigEntryKinds.ServiceResolver,
        ConfigEntryKinds.ServiceRouter,
        ConfigEntryKinds.ServiceSplitter,
    ];

    /// <summary>One line for each object that the team would take over.</summary>
    public List<string> Objects { get; } = [];

    /// <summary>A team that owned a gateway would receive the traffic and the certificates of other teams.</summary>
    public SortedSet<string> Gateways { get; } = new(StringComparer.Ordinal);

    /// <exception cref="CommandException">The token cannot see the whole scope.</exception>
    public static async Task<TeamInventory> ReadAsync(
        ApiClient client,
        TeamScope team,
        CancellationToken cancellationToken
    )
    {
        var inventory = new TeamInventory();
        foreach (var datacenter in await client.Catalog.DatacentersAsync(cancellationToken))
        {
            await inventory.AddDatacenterAsync(client, team, new() { Datacenter = datacenter }, cancellationToken);
        }

        foreach (var kind in ServiceEntryKinds.Concat(GatewayKinds))
        {
            var names = (await client.ConfigEntries.NamesAsync(kind, new(), cancellationToken))
                .Where(it => IsIn(team, it))
                .ToList();
            inventory.Objects.AddRange(names.Select(it => $"config entry {kind}/{it}"));
            inventory.Gateways.UnionWith(GatewayKinds.Contains(kind) ? names : []);
        }

        foreach (var token in await client.Acl.Tokens.ListAsync(new(), cancellationToken))
        {
            if (ServiceTokens.FindOwner(SetupKind.Gateway, token) is { } gateway && IsIn(team, gateway))
            {
                inventory.Gateways.Add(gateway);
            }
            else if (team.Owns(token))
            {
                inventory.Objects.Add($"token {token.AccessorID} {GoQuote.Quote(token.Description)}");
            }
        }

        return inventory;
    }

    /// <summary>The catalog ignores case, so the team's service <c>shop-api</c> is also <c>Shop-API</c>.</summary>
    private static bool IsIn(TeamScope team, string service) => team.Contains(NameCase.Lower(service));

    private async Task AddDatacenterAsync(
        ApiClient client,
        TeamScope team,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var services = await client.Catalog.ServicesAsync(options, cancellationToken);
        RequireAll(services.IsFiltered);
        foreach (var name in services.Value.Keys.Where(it => IsIn(team, it)).Order(StringComparer.Ordinal))
        {
            Objects.Add($"service {name} in {options.Datacenter}");
            var instances = await client.Catalog.ServiceAsync(name, options, cancellationToken);
            RequireAll(instances.IsFiltered);
            if (
                instances.Value.Any(static it =>
                    it.ServiceKind is not (ServiceKinds.Typical or ServiceKinds.ConnectProxy)
                )
            )
            {
                Gateways.Add(name);
            }
        }

        RequireAll(!await client.Acl.AllowsAsync("key", team.KeyPrefix, "read", cancellationToken));
        if ((await client.Kv.KeysAsync(team.KeyPrefix, "", options, cancellationToken)).Value is [_, ..] keys)
        {
            Objects.Add($"keys under {team.KeyPrefix} in {options.Datacenter}: {keys.Count}");
        }

        void RequireAll(bool isFiltered)
        {
            if (isFiltered)
            {
                throw new CommandException(
                    $"To find what the team would take over, your token must read all services, all nodes and the keys under {team.KeyPrefix}. Nothing was changed."
                );
            }
        }
    }
}
