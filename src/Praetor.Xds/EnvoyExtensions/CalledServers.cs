using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Praetor.Model.Extensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Header = Envoy.Config.Core.V3.HeaderValue;
using HeaderArgument = Praetor.Model.Extensions.HeaderValue;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Tells the filter of an extension how to reach the server that it calls.</summary>
internal static class CalledServers
{
    private static readonly GoDuration HttpTimeoutDefault = GoDuration.FromSeconds(1);

    /// <param name="draft">Gets a cluster if the target is an address.</param>
    /// <param name="service">A validated service, which always has a target.</param>
    /// <param name="localName">The name for the added cluster.</param>
    public static GrpcService Grpc(ResourceDraft draft, ExtensionGrpcService service, string localName)
    {
        var target = service.Target ?? ExtensionTarget.Empty;
        return new GrpcService
        {
            EnvoyGrpc = new()
            {
                ClusterName = ResolveCluster(draft, target, localName, "grpc"),
                Authority = service.Authority,
            },
            Timeout = ParseTimeout(target),
            InitialMetadata = { ToHeaders(service.InitialMetadata) },
        };
    }

    /// <param name="draft">Gets a cluster if the target names no service.</param>
    /// <param name="target">A validated target.</param>
    /// <param name="localName">The name for the added cluster.</param>
    public static HttpUri Http(ResourceDraft draft, ExtensionTarget target, string localName)
    {
        var cluster = ResolveCluster(draft, target, localName, "http");
        return new HttpUri
        {
            Uri = target.Uri.Length > 0 ? target.Uri : cluster,
            Cluster = cluster,
            Timeout = ParseTimeout(target) ?? HttpTimeoutDefault.ToDuration(),
        };
    }

    public static IEnumerable<Header> ToHeaders(IReadOnlyList<HeaderArgument>? headers) =>
        (headers ?? []).Select(static it => new Header { Key = it.Key, Value = FormatOperators.Checked(it.Value) });

    /// <summary>Converts the retry settings. If none is set, returns null to select Envoy's default.</summary>
    public static RetryPolicy? BuildRetries(ExtensionRetries retries) =>
        retries is { NumRetries: <= 0, RetryBackOff: { BaseInterval: null, MaxInterval: null } }
            ? null
            : new RetryPolicy
            {
                NumRetries = retries.NumRetries > 0 ? (uint)retries.NumRetries : null,
                RetryBackOff = retries.RetryBackOff is { BaseInterval: null, MaxInterval: null }
                    ? null
                    : new BackoffStrategy
                    {
                        // Envoy requires a base interval here. One second is Envoy's default.
                        BaseInterval = (retries.RetryBackOff.BaseInterval ?? GoDuration.FromSeconds(1)).ToDuration(),
                        MaxInterval = retries.RetryBackOff.MaxInterval?.ToDuration(),
                    },
            };

    private static Duration? ParseTimeout(ExtensionTarget target) =>
        GoDuration.TryParse(target.Timeout, out var timeout, out _) ? timeout.IfPositive() : null;

    private static string ResolveCluster(ResourceDraft draft, ExtensionTarget target, string localName, string protocol)
    {
        if (draft.Repeated is { Cluster: { } known } earlier)
        {
            draft.BlockedPort = earlier.BlockedPort;
            return draft.Cluster = known;
        }

        return draft.Cluster = ChooseCluster(draft, target, localName, protocol);
    }

    private static string ChooseCluster(ResourceDraft draft, ExtensionTarget target, string localName, string protocol)
    {
        var clusters = draft.Before[ResourceType.Cluster];
        if (target.Service.Name.Length > 0 || target.Address() is not var (host, port))
        {
            var called = draft.IsSample ? target.Service.Name : FindUpstreamCluster(draft.Before, target.Service.Name);
            draft.CalledClusters.Add(called);
            return called;
        }

        // Choose an unused name, because an earlier extension of the same kind may call another address.
        var name = localName;
        for (var number = 2; clusters.ContainsKey(name); number++)
        {
            name = string.Create(CultureInfo.InvariantCulture, $"{localName}_{number}");
        }

        if (draft.Proxy.BlockedPorts.BlocksLoopbackPort(port, draft.Proxy.Service.Proxy))
        {
            // Add a cluster without endpoints, so that every call fails. Do not throw, because an optional
            // authorization extension would be skipped.
            draft.BlockedPort = port;
            draft.Add(Clusters.Empty(name).Speaking(protocol));
            return name;
        }

        var cluster = Clusters.Static(name, Basics.CreateAddress(host, port)).Speaking(protocol);
        cluster.Type = Basics.ParseIP(host) is null ? Cluster.Types.DiscoveryType.StrictDns : cluster.Type;
        draft.Add(cluster.PreferringIPv4());
        return name;
    }

    /// <summary>
    /// Follows the default route of the upstream. Without one, it takes any cluster that leads to the service. All of them use
    /// mTLS and verify the identity.
    /// </summary>
    private static string FindUpstreamCluster(ResourceSet resources, string service) =>
        resources.DefaultClusters.Where(it => it.Service == service).Select(static it => it.Cluster).FirstOrDefault()
        ?? resources[ResourceType.Cluster]
            .Values.Where(it =>
                it.TrafficKey is { Target.Length: > 0 } traffic
                && (traffic.Target == service || traffic.Upstream == service)
                && !it.Name.StartsWith(UpstreamClusters.MemberPrefix, StringComparison.Ordinal)
            )
            .MinBy(it => (it.TrafficKey?.Target == service ? 0 : 2) + (it.TrafficKey?.Upstream == service ? 0 : 1))
            ?.Name
        ?? throw new RenderException($"no upstream definition found for service {GoQuote.Quote(service)}");
}
