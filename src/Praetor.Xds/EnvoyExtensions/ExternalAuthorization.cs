using Envoy.Config.Core.V3;
using Envoy.Extensions.Filters.Http.ExtAuthz.V3;
using Envoy.Type.Matcher.V3;
using Envoy.Type.V3;
using Praetor.Model.Extensions;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
using HttpExtAuthz = Envoy.Extensions.Filters.Http.ExtAuthz.V3.ExtAuthz;
using NetworkExtAuthz = Envoy.Extensions.Filters.Network.ExtAuthz.V3.ExtAuthz;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Adds the filters of <c>builtin/ext-authz</c>, which ask a service about each request or connection that the
/// intentions have allowed.
/// </summary>
internal static class ExternalAuthorization
{
    private const string LocalCluster = "local_ext_authz";

    // The metadata namespace in which the public listener stores the client's identity.
    private const string CallerNamespace = "consul";

    public static void Add(ResourceDraft draft, ExtAuthzArguments arguments)
    {
        var (config, place) = (arguments.Config, arguments.InsertOptions);

        // The HTTP filter and the TCP filter share one cluster.
        var grpc = new Lazy<GrpcService?>(() =>
            config.GrpcService is { } service ? CalledServers.Grpc(draft, service, LocalCluster) : null
        );

        // Only a gRPC service can authorize TCP connections. TCP upstreams are skipped, but inbound traffic must never
        // go unchecked.
        var skipsTcp = config.GrpcService is null && arguments.ListenerType == TrafficKey.Outbound.Direction;
        new ListenerChange(draft)
        {
            Http = ListenerChange.AddsHttp(
                draft,
                "envoy.filters.http.ext_authz",
                place,
                () => ForRequests(draft, config, grpc.Value)
            ),
            Tcp = skipsTcp
                ? null
                : ListenerChange.AddsTcp(
                    draft,
                    "envoy.filters.network.ext_authz",
                    place,
                    () => ForConnections(draft, config, grpc.Value)
                ),
        }.Apply(arguments.ListenerType);
    }

    private static HttpExtAuthz ForRequests(ResourceDraft draft, ExtAuthzConfig config, GrpcService? grpc)
    {
        HttpExtAuthz filter = config.HttpService is { } http
            ? new() { HttpService = BuildService(draft, http) }
            : new() { GrpcService = grpc };
        filter.TransportApiVersion = ApiVersion.V3;
        filter.FailureModeAllow = draft.FailsOpen;
        filter.StatPrefix = ChooseStatPrefix(config);
        filter.IncludePeerCertificate = config.IncludePeerCertificate == true;
        filter.BootstrapMetadataLabelsKey = config.BootstrapMetadataLabelsKey;
        filter.ClearRouteCache = config.ClearRouteCache == true;
        filter.MetadataContextNamespaces.Add((config.MetadataContextNamespaces ?? []).Union([CallerNamespace]));
        filter.StatusOnError = config.StatusOnError is { } status ? new HttpStatus { Code = (StatusCode)status } : null;
        // As in Consul, an empty block counts as absent.
        filter.WithRequestBody =
            config.WithRequestBody is { } body && body != ExtAuthzRequestBody.Empty
                ? new BufferSettings
                {
                    MaxRequestBytes = uint.CreateSaturating(body.MaxRequestBytes),
                    AllowPartialMessage = body.AllowPartialMessage,
                    PackAsBytes = body.PackAsBytes,
                }
                : null;
        return filter;
    }

    private static NetworkExtAuthz ForConnections(ResourceDraft draft, ExtAuthzConfig config, GrpcService? grpc) =>
        new()
        {
            GrpcService = grpc ?? throw new RenderException("only a GrpcService can authorize a service without HTTP"),
            TransportApiVersion = ApiVersion.V3,
            FailureModeAllow = draft.FailsOpen,
            StatPrefix = ChooseStatPrefix(config),
            IncludePeerCertificate = config.IncludePeerCertificate == true,
            BootstrapMetadataLabelsKey = config.BootstrapMetadataLabelsKey,
        };

    private static string ChooseStatPrefix(ExtAuthzConfig config) =>
        config.StatPrefix.Length > 0 ? config.StatPrefix : "response";

    private static HttpService BuildService(ResourceDraft draft, ExtAuthzHttpService service) =>
        new()
        {
            ServerUri = CalledServers.Http(draft, service.Target ?? ExtensionTarget.Empty, LocalCluster),
            PathPrefix = service.PathPrefix,
            AuthorizationRequest = service.AuthorizationRequest is { } request
                ? new AuthorizationRequest
                {
                    AllowedHeaders = ToNameMatcher(draft, request.AllowedHeaders),
                    HeadersToAdd = { CalledServers.ToHeaders(request.HeadersToAdd) },
                }
                : null,
            AuthorizationResponse = service.AuthorizationResponse is { } response
                ? new AuthorizationResponse
                {
                    AllowedUpstreamHeaders = ToNameMatcher(draft, response.AllowedUpstreamHeaders),
                    AllowedUpstreamHeadersToAppend = ToNameMatcher(draft, response.AllowedUpstreamHeadersToAppend),
                    AllowedClientHeaders = ToNameMatcher(draft, response.AllowedClientHeaders),
                    AllowedClientHeadersOnSuccess = ToNameMatcher(draft, response.AllowedClientHeadersOnSuccess),
                    DynamicMetadataFromHeaders = ToNameMatcher(draft, response.DynamicMetadataFromHeaders),
                }
                : null,
        };

    private static ListStringMatcher? ToNameMatcher(ResourceDraft draft, IReadOnlyList<TextMatcher>? names) =>
        names is { Count: > 0 } ? new() { Patterns = { names.Select(it => BuildMatcher(it, draft.Budget)) } } : null;

    private static StringMatcher BuildMatcher(TextMatcher name, RenderBudget budget)
    {
        StringMatcher matcher = name switch
        {
            { Contains.Length: > 0 } => new() { Contains = name.Contains },
            { Prefix.Length: > 0 } => new() { Prefix = name.Prefix },
            { Suffix.Length: > 0 } => new() { Suffix = name.Suffix },
            { SafeRegex.Length: > 0 } => new() { SafeRegex = Matchers.UsersPattern(name.SafeRegex, budget) },
            _ => new() { Exact = name.Exact },
        };

        // Envoy rejects ignore_case together with a regular expression.
        matcher.IgnoreCase = name.IgnoreCase && matcher.SafeRegex is null;
        return matcher;
    }
}
