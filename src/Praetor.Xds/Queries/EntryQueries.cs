using Praetor.Agent.Proxies;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>
/// Watches all config entries of a kind, or the config entry with one name. The list is empty if there is none.
/// </summary>
/// <param name="Kind">One of <see cref="ConfigEntryKinds"/>.</param>
/// <param name="Name">Empty for all.</param>
internal sealed record EntriesQuery(string Kind, string Name = "") : Query<IReadOnlyList<ConfigEntry>>
{
    public static EntriesQuery Mesh { get; } = new(ConfigEntryKinds.Mesh, ConfigEntryKinds.Mesh);

    public override string Subject =>
        Name.Length > 0 ? $"the {Kind} entry {GoQuote.Quote(Name)}" : $"the {Kind} entries";

    /// <summary>Only these kinds are shared between tokens, because other kinds need additional permissions.</summary>
    public override bool IsCommon =>
        Kind
            is ConfigEntryKinds.Mesh
                or ConfigEntryKinds.JwtProvider
                or ConfigEntryKinds.ServiceDefaults
                or ConfigEntryKinds.ServiceResolver;

    /// <summary>Reads one config entry. Returns null if it does not exist or the token may not read it.</summary>
    public static T? One<T>(RenderContext context, string kind, string name)
        where T : class, IWireRecord<T> =>
        name.Length > 0 && context.Read(new EntriesQuery(kind, name)) is [var entry, ..] ? entry.As<T>() : null;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    )
    {
        var request = new ConfigEntryQuery
        {
            Datacenter = queryContext.Datacenter,
            Kind = Kind,
            Name = Name,
            AllowStale = true,
        };
        return Name.Length == 0
            ? queryContext.CallAsync(ConfigEntryMethods.List, request, static reply => reply.Entries, cancellationToken)
            : queryContext.CallAsync(
                ConfigEntryMethods.Get,
                request,
                static reply => reply.Entry is { } entry ? [entry] : Array.Empty<ConfigEntry>(),
                cancellationToken
            );
    }

    protected override bool IsSameValue(IReadOnlyList<ConfigEntry> before, IReadOnlyList<ConfigEntry> after) =>
        ContentEquality.Lists(
            before,
            after,
            static (one, other) => one.Content.Encoded.SequenceEqual(other.Content.Encoded)
        );
}

/// <summary>Watches the settings that config entries define for one proxy.</summary>
internal sealed record CentralSettingsQuery(ProxyQuery Proxy) : Query<ServiceConfigResponse>
{
    public override string Subject => $"the central settings of {GoQuote.Quote(Proxy.Request.Name)}";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    ) =>
        queryContext.CallAsync(
            ConfigEntryMethods.ResolveServiceConfig,
            Proxy.Request with
            {
                Datacenter = queryContext.Datacenter,
                AllowStale = true,
            },
            static reply => reply,
            cancellationToken
        );
}

/// <summary>Watches the discovery chain of a service, compiled with the overrides of an upstream.</summary>
internal sealed record ChainQuery(string Service) : Query<DiscoveryChain>
{
    // Consul batches all changes for this long.
    private static readonly TimeSpan MergeTimeMax = TimeSpan.FromMilliseconds(200);

    /// <summary>The datacenter of the targets. Empty means the agent's datacenter.</summary>
    public string Datacenter { get; init; } = "";

    public string Protocol { get; init; } = "";

    public GoDuration ConnectTimeout { get; init; }

    public string GatewayMode { get; init; } = "";

    public override string Subject => $"the discovery chain of {GoQuote.Quote(Service)}";

    public override bool IsCommon => true;

    /// <summary>
    /// Delays a chain whose customization hash has changed. The upstream's overrides mostly come from the same config
    /// entries as the chain, so the registration is about to change too. Without the delay, proxies would briefly get
    /// clusters with different names.
    /// </summary>
    public override TimeSpan ChooseDelay(object before, object after) =>
        ((DiscoveryChain)before).CustomizationHash == ((DiscoveryChain)after).CustomizationHash
            ? TimeSpan.Zero
            : MergeTimeMax;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    ) =>
        queryContext.CallAsync(
            DiscoveryChainMethods.Get,
            new DiscoveryChainRequest
            {
                Datacenter = queryContext.Datacenter,
                Name = Service,
                EvaluateInDatacenter = Datacenter.Length > 0 ? Datacenter : queryContext.Datacenter,
                EvaluateInNamespace = "default",
                EvaluateInPartition = "default",
                OverrideProtocol = Protocol,
                OverrideConnectTimeout = ConnectTimeout,
                OverrideMeshGateway = new MeshGatewayConfig { Mode = GatewayMode },
                AllowStale = true,
            },
            static reply => reply.Chain ?? DiscoveryChain.Empty,
            cancellationToken
        );

    protected override bool IsSameValue(DiscoveryChain before, DiscoveryChain after) => before.SameContent(after);
}

/// <summary>Watches the names of the services that intentions allow a service to call.</summary>
/// <param name="Service">The downstream service.</param>
/// <param name="AreDestinations">Whether the query lists destinations outside the catalog instead of services.</param>
internal sealed record AllowedUpstreamsQuery(string Service, bool AreDestinations) : ListQuery<string>
{
    public override string Subject => $"the upstreams that intentions allow {GoQuote.Quote(Service)}";

    /// <summary>
    /// Tokens can share the result, because servers require only read permission for each returned service. They
    /// require no permission for the downstream service or its intentions.
    /// </summary>
    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    ) =>
        queryContext.CallAsync(
            AreDestinations ? TopologyMethods.IntentionDestinations : TopologyMethods.IntentionUpstreams,
            new ServiceSpecificRequest
            {
                Datacenter = queryContext.Datacenter,
                ServiceName = Service,
                AllowStale = true,
            },
            static reply => (reply.Services ?? []).Select(static it => it.Name).Order(StringComparer.Ordinal).ToArray(),
            cancellationToken
        );
}
