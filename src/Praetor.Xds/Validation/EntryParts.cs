using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf;
using Praetor.Foundation.Filters;
using Praetor.Mesh.Chains;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;
using Praetor.Xds.Authorization;
using Praetor.Xds.EnvoyExtensions;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using Praetor.Xds.Sidecars;
using Tracing = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.Tracing;

namespace Praetor.Xds.Validation;

/// <summary>A part of a config entry.</summary>
/// <param name="Field">The part's path, such as <c>Routes[0].Match</c>.</param>
/// <param name="Render">Throws a <see cref="RenderException"/> if the part is invalid.</param>
internal sealed record EntryPart(string Field, Action Render);

/// <summary>
/// Pairs each part of one config entry with the method that renders or reads that part for a proxy. Add no rule here. A rule
/// belongs beside that method, so that it also applies to stored config entries.
/// </summary>
internal sealed class EntryParts(RenderContext context)
{
    // Stands for the cluster that a discovery chain would supply.
    private const string AnyCluster = "cluster";

    private readonly RbacRules _rules = new(context, subject: "", issuers: null);

    public IEnumerable<EntryPart> List(ConfigEntry entry) =>
        ConfigEntryKinds.FindWritable(entry.Kind)?.EmptyRecord switch
        {
            ServiceRouter => ListEach("Routes", entry.As<ServiceRouter>().Routes, List),
            ServiceSplitter => Each(
                "Splits",
                entry.As<ServiceSplitter>().Splits,
                static it => EnvoyRules.Checked(ChainRoutes.BuildSplits([new(AnyCluster, 100, it)]))
            ),
            ServiceResolver => List(entry.As<ServiceResolver>()),
            ServiceIntentions => List(entry.As<ServiceIntentions>()),
            ServiceDefaults => List(entry.As<ServiceDefaults>()),
            ProxyDefaults => List(entry.As<ProxyDefaults>()),
            JwtProvider => List(entry.As<JwtProvider>()),
            IngressGateway => List(entry.As<IngressGateway>()),
            ApiGateway => ListEach("Listeners", entry.As<ApiGateway>().Listeners, List),
            HttpRoute => ListEach("Rules", entry.As<HttpRoute>().Rules, List),
            // Do not add a default case. Without one, a new kind does not compile until it is listed here.
            MeshConfig or TerminatingGateway or TcpRoute or BoundApiGateway => [],
            InlineCertificate or FileSystemCertificate or ExportedServices or SamenessGroup => [],
            // Only a newer Consul knows the kind.
            null => [],
        };

    private IEnumerable<EntryPart> List(string path, ServiceRoute route) =>
        [
            .. One($"{path}.Match", route.Match?.Http, it => ChainRoutes.BuildMatch(it, context.Budget)),
            .. One(
                $"{path}.Destination",
                route.Destination,
                static it => ChainRoutes.BuildRoute(ChainRoutes.MatchAll(), new() { Cluster = AnyCluster }, it)
            ),
        ];

    private static IEnumerable<EntryPart> List(ServiceResolver resolver) =>
        [
            .. One("LoadBalancer", resolver.LoadBalancer, Render),
            .. resolver
                .Subsets?.OrderBy(static it => it.Key, StringComparer.Ordinal)
                .Select(static it => Rule($"Subsets[{it.Key}].Filter", () => ValidateFilter(it.Value.Filter)))
                ?? [],
        ];

    /// <summary>Reads the filter as the query for a subset's instances does.</summary>
    private static string? ValidateFilter(string filter) =>
        RecordFilter.TryRead<CheckServiceNode>(filter, CancellationToken.None, out _, out var error)
            ? null
            : $"{error.Reason}. Use the fields of /v1/health/service, such as Service.Meta.version";

    private static void Render(LoadBalancer balancer) =>
        EnvoyRules.Checked(
            new RouteAction
            {
                Cluster = AnyCluster,
                HashPolicy = { ChainRoutes.BuildHashPolicies(Clusters.Checked(balancer)) },
            }
        );

    private IEnumerable<EntryPart> List(ServiceIntentions intentions) =>
        [
            .. One("JWT", intentions.Jwt, Render),
            .. ListEach(
                "Sources",
                intentions.Sources,
                (path, source) => Each($"{path}.Permissions", source.Permissions, it => _rules.BuildPermissions([it]))
            ),
        ];

    private void Render(JwtRequirement requirement)
    {
        if (requirement.Providers is { Count: > 0 })
        {
            _rules.Requiring([requirement]);
        }
    }

    private IEnumerable<EntryPart> List(JwtProvider provider) =>
        [
            new(
                "JSONWebKeySet",
                () =>
                    JwtProviders.Translate(
                        new() { Name = provider.Name, JsonWebKeySet = provider.JsonWebKeySet },
                        new(context.Budget)
                    )
            ),
            new("Locations or Forwarding", () => JwtProviders.Translate(provider, new(context.Budget))),
        ];

    private IEnumerable<EntryPart> List(ServiceDefaults defaults) =>
        [
            .. ListModes(defaults.Mode, defaults.MeshGateway),
            .. List(defaults.EnvoyExtensions),
            .. Each(
                "RateLimits.InstanceLevel.Routes",
                defaults.RateLimits?.InstanceLevel?.Routes,
                it => RequestLimits.BuildRoute(it, context.Budget)
            ),
            .. List("UpstreamConfig.Defaults", defaults.UpstreamConfig?.Defaults ?? UpstreamConfig.Empty),
            .. ListEach("UpstreamConfig.Overrides", defaults.UpstreamConfig?.Overrides, List),
            .. Each(
                "Destination.Addresses",
                Protocols.IsHttp(defaults.Protocol) ? defaults.Destination?.Addresses : null,
                static it => EnvoyRules.Checked(Destination.CreateHost(it, port: 1, AnyCluster))
            ),
        ];

    private static IEnumerable<EntryPart> List(string path, UpstreamConfig upstream) =>
        [
            Rule($"{path}.MeshGateway.Mode", () => ProxyModes.ValidateGateway(upstream.MeshGateway)),
            .. Json<Listener>($"{path}.EnvoyListenerJSON", upstream.EnvoyListenerJson),
            .. Json<Cluster>($"{path}.EnvoyClusterJSON", upstream.EnvoyClusterJson),
            .. List(path, upstream.PassiveHealthCheck),
        ];

    private static IEnumerable<EntryPart> List(string path, PassiveHealthCheck? check) =>
        One($"{path}.PassiveHealthCheck", check, static it => Clusters.Checked(it));

    private IEnumerable<EntryPart> List(ProxyDefaults defaults)
    {
        var settings = new FreeSettings(defaults.Config, context);
        return
        [
            .. ListModes(defaults.Mode, defaults.MeshGateway),
            .. List(defaults.EnvoyExtensions),
            .. One(
                "AccessLogs",
                defaults.AccessLogs.Enabled ? defaults.AccessLogs : null,
                it => new AccessLogSink(it).Build(context.Budget)
            ),
            .. Json<Listener>("Config.envoy_public_listener_json", settings.Text("envoy_public_listener_json")),
            .. Json<Cluster>("Config.envoy_local_cluster_json", settings.Text("envoy_local_cluster_json")),
            .. Json<Tracing>("Config.envoy_listener_tracing_json", settings.Text("envoy_listener_tracing_json")),
        ];
    }

    private IEnumerable<EntryPart> List(IReadOnlyList<EnvoyExtension>? extensions)
    {
        var budget = new RenderBudget(ExtensionPass.BytesMax);
        return Each(
            "EnvoyExtensions",
            extensions,
            extension =>
            {
                var arguments = EnvoyExtensionRules.ParseArguments(extension, out var fault);
                if ((fault ?? InvalidExtensions.Validate(context, arguments, budget)) is { } cause)
                {
                    throw new RenderException(cause);
                }
            }
        );
    }

    private static IEnumerable<EntryPart> List(IngressGateway gateway) =>
        [
            .. List("Defaults", gateway.Defaults?.PassiveHealthCheck),
            .. ListEach(
                "Listeners",
                gateway.Listeners,
                static (path, it) => ListEach($"{path}.Services", it.Services, List)
            ),
        ];

    private static IEnumerable<EntryPart> List(string path, IngressService service) =>
        [new(path, () => IngressProxy.BuildEmptyHost(service)), .. List(path, service.PassiveHealthCheck)];

    private IEnumerable<EntryPart> List(string path, ApiGatewayListener listener) =>
        [
            .. One($"{path}.Override.JWT", listener.Override?.Jwt, Render),
            .. One($"{path}.Default.JWT", listener.Default?.Jwt, Render),
        ];

    private IEnumerable<EntryPart> List(string path, HttpRouteRule rule) =>
        [
            .. Each($"{path}.Matches", rule.Matches, it => ApiRoutes.BuildCondition(it, context.Budget)),
            .. ListFilters(path, new() { Filters = rule.Filters, ResponseFilters = rule.ResponseFilters }),
            .. ListEach($"{path}.Services", rule.Services, ListFilters),
        ];

    private IEnumerable<EntryPart> ListFilters(string path, HttpRouteService owner) =>
        [
            new(path, () => ApiRule.BuildRoute(new() { Cluster = AnyCluster }, HttpRouteRule.Empty, owner)),
            .. One($"{path}.Filters.JWT", owner.Filters.Jwt, Render),
        ];

    private static IEnumerable<EntryPart> ListModes(string mode, MeshGatewayConfig gateway) =>
        [
            Rule("Mode", () => ProxyModes.ValidateMode(mode)),
            Rule("MeshGateway.Mode", () => ProxyModes.ValidateGateway(gateway)),
        ];

    /// <summary>Makes a part of a field that no method renders. <paramref name="validate"/> returns the cause, or null.</summary>
    private static EntryPart Rule(string field, Func<string?> validate) =>
        new(
            field,
            () =>
            {
                if (validate() is { } cause)
                {
                    throw new RenderException(cause);
                }
            }
        );

    private static IEnumerable<EntryPart> Json<T>(string field, string json)
        where T : IMessage, new() => json.Length == 0 ? [] : [new(field, () => EnvoyJson.Parse<T>(json))];

    private static IEnumerable<EntryPart> One<T>(string field, T? value, Action<T> render)
        where T : class => value is null ? [] : [new(field, () => render(value))];

    private static IEnumerable<EntryPart> Each<T>(string field, IReadOnlyList<T>? items, Action<T> render)
        where T : class => ListEach(field, items, (path, item) => One(path, item, render));

    private static IEnumerable<EntryPart> ListEach<T>(
        string field,
        IReadOnlyList<T>? items,
        Func<string, T, IEnumerable<EntryPart>> list
    ) =>
        (items ?? []).SelectMany(
            (item, at) => list(string.Create(CultureInfo.InvariantCulture, $"{field}[{at}]"), item)
        );
}
