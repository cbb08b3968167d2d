using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Peerings;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>
/// A query about cluster peers, whose result is a sorted list of plain values. The list is empty while peering is
/// disabled on the servers.
/// </summary>
internal abstract record PeerListQuery<T> : ListQuery<T>
{
    // Retry rarely while peering is disabled, because enabling it requires a restart of the servers.
    private static readonly TimeSpan DisabledInterval = TimeSpan.FromMinutes(1);

    public sealed override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var result = await CallAsync(context, cancellationToken);
        if (result.TryGet(out _, out var error) || error.Code != RpcErrorCode.FeatureDisabled)
        {
            return result;
        }

        await Task.Delay(context.Index > 0 ? DisabledInterval : TimeSpan.Zero, context.Time, cancellationToken);
        return new QueryResult(1, Array.Empty<T>());
    }

    protected abstract ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    );
}

/// <summary>The trust bundle that a peer has sent.</summary>
/// <param name="Peer">The local name of the peer.</param>
/// <param name="TrustDomain">The host of its SPIFFE IDs.</param>
/// <param name="Partition">The partition in its SPIFFE IDs; empty or <c>default</c> for none.</param>
/// <param name="Roots">The root certificates in PEM, each ending with a line break.</param>
internal sealed record PeerBundle(string Peer, string TrustDomain, string Partition, IReadOnlyList<string> Roots)
{
    public string Pem => string.Concat(Roots);

    public static PeerBundle FromTrustBundle(TrustBundle bundle) =>
        new(
            bundle.PeerName,
            bundle.TrustDomain,
            bundle.ExportedPartition,
            [.. (bundle.RootPEMs ?? []).Select(static root => root.TrimEnd('\n') + "\n")]
        );

    public bool Equals(PeerBundle? other) =>
        other is not null
        && (Peer, TrustDomain, Partition) == (other.Peer, other.TrustDomain, other.Partition)
        && Roots.SequenceEqual(other.Roots, StringComparer.Ordinal);

    public override int GetHashCode() => HashCode.Combine(Peer, TrustDomain, Roots.Count);
}

/// <summary>
/// Watches the trust bundle of one peer. The list is empty until the peering stream has delivered the bundle.
/// </summary>
internal sealed record PeerBundleQuery(string Peer) : PeerListQuery<PeerBundle>
{
    public override string Subject => $"the root certificates of the peer {GoQuote.Quote(Peer)}";

    public override bool IsCommon => true;

    protected override ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            PeeringMethods.ReadTrustBundle,
            new PeeringQuery { Name = Peer },
            static reply =>
                reply.Bundle is { } bundle ? [PeerBundle.FromTrustBundle(bundle)] : Array.Empty<PeerBundle>(),
            cancellationToken
        );
}

/// <summary>
/// Watches the trust bundles of the peers to which a service is exported, directly or through a discovery chain. A mesh
/// gateway gets the bundles of all peers.
/// </summary>
internal sealed record CallerBundlesQuery(string Service, bool IsOfMeshGateway = false) : PeerListQuery<PeerBundle>
{
    public override string Subject => $"the peers that may call {GoQuote.Quote(Service)}";

    protected override ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            PeeringMethods.TrustBundlesOfService,
            new TrustBundleQuery { ServiceName = Service, Kind = IsOfMeshGateway ? ServiceKinds.MeshGateway : "" },
            static reply =>
                (reply.Bundles ?? [])
                    .Select(PeerBundle.FromTrustBundle)
                    .OrderBy(static it => it.Peer, StringComparer.Ordinal)
                    .ToArray(),
            cancellationToken
        );
}

/// <summary>The services that are imported for the mesh.</summary>
internal sealed record ImportsQuery : PeerListQuery<ServiceKey>
{
    public override string Subject => "the imported services";

    public override bool IsCommon => true;

    protected override ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            TopologyMethods.PeeredUpstreams,
            new DCSpecificRequest { Datacenter = context.Datacenter, AllowStale = true },
            static reply => ServiceKey.Sort((reply.Services ?? []).Select(static it => it.Key)),
            cancellationToken
        );
}

/// <summary>
/// Watches the services that are exported for the mesh, with one item for each peer. Stale reads are not allowed,
/// because a partitioned server would keep a withdrawn export open.
/// </summary>
internal sealed record ExportsQuery : PeerListQuery<ServiceKey>
{
    public override string Subject => "the exported services";

    protected override ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            TopologyMethods.ExportedPeeredServices,
            new DCSpecificRequest { Datacenter = context.Datacenter },
            static reply =>
                ServiceKey.Sort(
                    reply.Services?.SelectMany(static peer =>
                        (peer.Value ?? []).Select(it => new ServiceKey(it.Name, peer.Key))
                    )
                        ?? []
                ),
            cancellationToken
        );
}

/// <summary>One address of the servers of a peer that this cluster dials.</summary>
/// <param name="ServerName">The SNI of the peering's stream.</param>
/// <param name="Address">A host and a port.</param>
internal sealed record DialedServer(string ServerName, string Address);

/// <summary>
/// The addresses of all peers that this cluster dials. If a cluster has several peerings, the most recently written one
/// is used.
/// </summary>
internal sealed record DialedServersQuery : PeerListQuery<DialedServer>
{
    public override string Subject => "the servers of peers";

    protected override ValueTask<RpcResult<QueryResult>> CallAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            PeeringMethods.List,
            new PeeringQuery(),
            static reply =>
                (reply.Peerings ?? [])
                    .Where(static it => it is { IsActive: true, IsDialer: true })
                    .OrderByDescending(static it => it.ModifyIndex)
                    .DistinctBy(static it => NameCase.Lower(it.PeerServerName))
                    .OrderBy(static it => it.PeerServerName, StringComparer.Ordinal)
                    .SelectMany(
                        static it =>
                            it.ManualServerAddresses is { Count: > 0 } manual ? manual : it.PeerServerAddresses ?? [],
                        static (it, address) => new DialedServer(it.PeerServerName, address)
                    )
                    .ToArray(),
            cancellationToken
        );
}

/// <summary>Watches the instances of an imported service, which are the peer's mesh gateways.</summary>
internal sealed record ImportedInstancesQuery(ServiceKey Import) : InstancesQuery("")
{
    public override string Subject => $"the instances of {Import}";

    /// <summary>
    /// Keeps only the virtual IP that our servers have assigned. A peer must not claim other addresses in transparent
    /// proxies.
    /// </summary>
    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest
            {
                Datacenter = context.Datacenter,
                ServiceName = Import.Name,
                PeerName = Import.Peer,
                Connect = true,
                AllowStale = true,
            },
            reply => new Instances(
                Import.Name,
                "",
                [
                    .. (reply.Nodes ?? []).Select(it =>
                        Instance.Create(it, Import.Name, isRemote: true) with
                        {
                            PlatformIP = "",
                            IsDialedDirectly = false,
                        }
                    ),
                ]
            )
            {
                Terms = reply.Nodes is [{ Service.Connect.PeerMeta: { } meta }, ..]
                    ? new PeerTerms(meta.Sni is [var first, ..] ? first : "", meta.SpiffeID ?? [], meta.Protocol)
                    : null,
            },
            cancellationToken
        );
}

/// <summary>The settings that a peer sends for calls to its service.</summary>
/// <param name="ServerName">The SNI.</param>
/// <param name="Identities">The SPIFFE IDs that the service may present.</param>
/// <param name="Protocol">Empty for TCP.</param>
internal sealed record PeerTerms(string ServerName, IReadOnlyList<string> Identities, string Protocol)
{
    public bool Equals(PeerTerms? other) =>
        other is not null
        && (ServerName, Protocol) == (other.ServerName, other.Protocol)
        && Identities.SequenceEqual(other.Identities, StringComparer.Ordinal);

    public override int GetHashCode() => HashCode.Combine(ServerName, Protocol);
}

/// <summary>Watches the voters of this datacenter, with the gRPC TLS ports on which peers open their streams.</summary>
internal sealed record PeeringPortsQuery() : InstancesQuery("")
{
    private const string Servers = "consul";

    public override string Subject => "the servers' ports for peers";

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest
            {
                Datacenter = context.Datacenter,
                ServiceName = Servers,
                AllowStale = true,
            },
            reply => new Instances(
                Servers,
                context.Datacenter,
                [
                    .. from server in reply.Nodes ?? []
                    let meta = server.Service?.Meta
                    let port = ParsePort(meta?.GetValueOrDefault("grpc_tls_port"))
                    where port > 0 && meta?.GetValueOrDefault("read_replica") != "true"
                    select Instance.Create(server, Servers, isRemote: false) with
                    {
                        Port = port,
                    },
                ]
            ),
            cancellationToken
        );

    private static int ParsePort(string? text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) ? port : 0;
}
