using Envoy.Extensions.Filters.Http.Fault.V3;
using Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using Envoy.Extensions.Filters.Http.LocalRatelimit.V3;
using Envoy.Extensions.Filters.Http.Rbac.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Resources;
using Filters = Envoy.Extensions.Filters.Http;

namespace Praetor.Proxy.Http;

/// <summary>A step that each request of a listener takes before it is sent on. From any thread.</summary>
internal interface IRequestFilter
{
    /// <summary>The answer that ends the request here; null if it goes on.</summary>
    ValueTask<LocalReply?> ApplyAsync(HttpCall call);
}

/// <summary>
/// The HTTP filters of Envoy that the proxy has. Each member throws <see cref="RefusedResourceException"/> for another.
/// </summary>
internal static class RequestFilters
{
    /// <summary>
    /// Null for a filter that changes no request: the router, which is always last, and those that only feed Envoy's
    /// statistics and logs.
    /// </summary>
    public static IRequestFilter? ForListener(Any? settings, TableContext context) =>
        ResourceReader.Unpack(settings) switch
        {
            Filters.Router.V3.Router or Filters.GrpcStats.V3.FilterConfig or Filters.HeaderToMetadata.V3.Config => null,
            Filters.GrpcHttp1Bridge.V3.Config => new GrpcBridge(),
            RBAC rbac => new RbacFilter(rbac),
            Filters.ExtAuthz.V3.ExtAuthz external => new ExtAuthzFilter(external, context),
            JwtAuthentication jwt => new JwtFilter(jwt, context),
            LocalRateLimit limit => new RateLimitFilter(limit, context.Services.Time),
            HTTPFault fault => new FaultFilter(fault, context.Services.Time),
            var other => throw RefusedResourceException.Unsupported($"{other.Descriptor.FullName} as an HTTP filter"),
        };

    /// <summary>What a route has in place of one of the listener's filters.</summary>
    public static IRequestFilter ForRoute(Any settings, TableContext context) =>
        ResourceReader.Unpack(settings) switch
        {
            RBACPerRoute rbac => new RbacFilter(rbac.Rbac),
            LocalRateLimit limit => new RateLimitFilter(limit, context.Services.Time),
            var other => throw RefusedResourceException.Unsupported($"{other.Descriptor.FullName} on a route"),
        };
}
