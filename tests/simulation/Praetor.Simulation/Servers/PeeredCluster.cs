using System.Globalization;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;

namespace Praetor.Simulation.Servers;

/// <summary>
/// What the operator of one of two peered clusters does and sees. Each calls the other by its datacenter.
/// </summary>
internal sealed class PeeredCluster(ServerWorld world, string datacenter, string peer)
{
    /// <summary>It has instances, and only a wildcard exports it.</summary>
    public const string Unlisted = "unlisted";

    private const string Gateway = "gateway";
    private const string Proxies = "-sidecar-proxy";

    private static readonly string[] Names = ["api", "db", "web", Unlisted];
    private static readonly string[] Statuses = [HealthStatus.Passing, HealthStatus.Warning, HealthStatus.Critical];

    private readonly MeshClient _mesh = new(world);
    private byte[]? _archive;

    public string Datacenter => datacenter;

    /// <summary>Null if there is no leader, or it gives no response.</summary>
    public async Task<TReply?> TryAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
        where TReply : class =>
        await _mesh.TryAsync(datacenter, method, request) is { Error: null } it ? it.Value : null;

    public async Task<PeeringDetails?> PeeringAsync() =>
        (await TryAsync(PeeringMethods.Read, new() { Name = peer }))?.Peering;

    /// <summary>
    /// Changes the catalog or the entries. Few nodes and IDs, so that instances change their names and nodes are
    /// renamed.
    /// </summary>
    public Task ChangeAsync(Random random, bool allowsWildcard)
    {
        var (node, id, name) = ($"n{random.Next(4)}", $"i{random.Next(5)}", Names[random.Next(Names.Length)]);
        var resolver = ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, new ServiceResolver { Name = name });
        return random.Next(16) switch
        {
            0 or 1 => ExportAsync([
                .. Names[..^1].Append("*").Where(it => random.Next(2) == 0 && (it != "*" || allowsWildcard)),
            ]),
            2 => _mesh.TryAsync(datacenter, ConfigEntryMethods.Apply, new(resolver)),
            3 => _mesh.TryAsync(datacenter, ConfigEntryMethods.Delete, new(resolver)),
            4 => TryAsync(CatalogMethods.Deregister, new() { Node = node }),
            5 => TryAsync(CatalogMethods.Deregister, new() { Node = node, ServiceID = id }),
            6 => TryAsync(CatalogMethods.Deregister, new() { Node = node, CheckID = id }),
            7 => RegisterAsync(
                random,
                node,
                new()
                {
                    Kind = ServiceKinds.MeshGateway,
                    ID = Gateway,
                    Service = Gateway,
                    Port = 443,
                }
            ),
            _ => RegisterAsync(
                random,
                node,
                new()
                {
                    ID = id,
                    Service = name,
                    Port = 1 + random.Next(2),
                }
            ),
        };
    }

    /// <summary>
    /// What the peer must have, a line for each instance and node. It is derived from the local catalog, without the
    /// server's code for exports.
    /// </summary>
    public async Task<List<string>?> ExportsAsync()
    {
        var entry = await _mesh.ReadAsync(datacenter, ConfigEntryKinds.ExportedServices, ExportedServices.Default);
        var listed = (entry?.Entry?.As<ExportedServices>().Services ?? []).Select(static it => it.Name).ToList();
        var (lines, gateways) = (new List<string>(), await InstancesAsync(Gateway, ""));
        foreach (var name in Names.Where(it => listed.Contains(it) || listed.Contains("*")))
        {
            var resolver = await _mesh.ReadAsync(datacenter, ConfigEntryKinds.ServiceResolver, name);
            if (await InstancesAsync(name, "") is not { } instances || resolver is null || gateways is null)
            {
                return null;
            }

            lines.AddRange(instances.SelectMany(it => FormatLines(name, it)));
            lines.AddRange(resolver.Entry is null ? [] : gateways.SelectMany(it => FormatLines(name + Proxies, it)));
        }

        return entry is null || await _mesh.RootsAsync(datacenter) is not { Roots: { } roots }
            ? null
            : [.. lines.Concat(roots.Select(static it => it.RootCert.Trim())).Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>What this cluster has of the peer, in the form of <see cref="ExportsAsync"/>.</summary>
    public async Task<List<string>?> ImportsAsync()
    {
        var names = await TryAsync(CatalogMethods.ListServices, new() { PeerName = peer });
        var nodes = await TryAsync(CatalogMethods.ListNodes, new() { PeerName = peer });
        var bundle = await TryAsync(PeeringMethods.ReadTrustBundle, new() { Name = peer });
        var lines = new List<string>((nodes?.Nodes ?? []).Select(FormatLine));
        foreach (var name in names?.Services?.Keys ?? [])
        {
            lines.AddRange((await InstancesAsync(name, peer) ?? []).SelectMany(it => FormatLines(name, it)));
        }

        lines.AddRange((bundle?.Bundle?.RootPEMs ?? []).Select(static it => it.Trim()));
        return names is null || nodes is null || bundle is null
            ? null
            : [.. lines.Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>
    /// Keeps an archive of the leader's state. It is packed from the disk: reading through the server would leave the
    /// simulated world's thread.
    /// </summary>
    public async Task SaveAsync(StateComparer states)
    {
        if (world.FindLeader(datacenter) is not { } leader || await states.CompareAsync(leader) is not { } index)
        {
            return;
        }

        _archive = await StateComparer.ArchiveAsync(leader, index);
    }

    /// <returns>Whether the last archive was restored.</returns>
    public async Task<bool> TryRestoreAsync() =>
        _archive is { } archive
        && world.FindLeader(datacenter)?.Running is { } leader
        && await leader.Process.CallAsync(
            async () =>
                await leader.Server.Snapshots.RestoreAsync(
                    new SnapshotRequest(),
                    new MemoryStream(archive),
                    CancellationToken.None
                ),
            CancellationToken.None
        )
            is null;

    private Task ExportAsync(IEnumerable<string> names)
    {
        var services = names.Select(name => new ExportedService { Name = name, Consumers = [new() { Peer = peer }] });
        var entry = new ExportedServices { Name = ExportedServices.Default, Services = [.. services] };
        return _mesh.TryAsync(
            datacenter,
            ConfigEntryMethods.Apply,
            new(ConfigEntry.Create(ConfigEntryKinds.ExportedServices, entry))
        );
    }

    private Task RegisterAsync(Random random, string node, NodeService service) =>
        TryAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                ID = random.Next(8) == 0 ? $"00000000-0000-4000-9000-{random.Next(2):D12}" : "",
                Node = node,
                Address = $"10.1.0.{random.Next(8) / 7}",
                Service = service,
                Check =
                    random.Next(3) == 0
                        ? null
                        : new()
                        {
                            CheckID = service.ID,
                            ServiceID = service.ID,
                            Status = Statuses[random.Next(3)],
                        },
            }
        );

    private async Task<IReadOnlyList<CheckServiceNode>?> InstancesAsync(string name, string from) =>
        await TryAsync(HealthMethods.ServiceNodes, new() { ServiceName = name, PeerName = from }) is { } reply
            ? reply.Nodes ?? []
            : null;

    private static string[] FormatLines(string name, CheckServiceNode instance) =>
        [
            FormatLine(instance.Node),
            string.Create(
                CultureInfo.InvariantCulture,
                $"{name} on {instance.Node?.Name}: {(name.EndsWith(Proxies, StringComparison.Ordinal) ? "" : instance.Service?.ID)} {instance.Service?.Port} {string.Join(',', (instance.Checks ?? []).Select(static it => it.Status))}"
            ),
        ];

    private static string FormatLine(Node? node) => $"node {node?.Name} {node?.Address} {node?.ID}";
}
