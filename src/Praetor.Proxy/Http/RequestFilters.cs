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

/// <summary>
/// A filter that processes each request of a listener before it is forwarded. Implementations must be thread-safe.
/// </summary>
internal interface IRequestFilter
{
    /// <summary>Returns a reply that stops the request, or null to let the request continue.</summary>
    ValueTask<LocalReply?> ApplyAsync(HttpCall call);
}

/// <summary>
/// Creates the Envoy HTTP filters that the proxy supports. Each method throws <see cref="RejectedResourceException"/>
/// for any other filter.
/// </summary>
internal static class RequestFilters
{
    /// <summary>
    /// Returns null for filters that do not change a request. These are the router, which is always last, and the
    /// filters for Envoy's statistics and logs.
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
            var other => throw RejectedResourceException.Unsupported($"{other.Descriptor.FullName} as an HTTP filter"),
        };

    /// <summary>Creates a route's override of one of the listener's filters.</summary>
    public static IRequestFilter ForRoute(Any settings, TableContext context) =>
        ResourceReader.Unpack(settings) switch
        {
            RBACPerRoute rbac => new RbacFilter(rbac.Rbac),
            LocalRateLimit limit => new RateLimitFilter(limit, context.Services.Time),
            var other => throw RejectedResourceException.Unsupported($"{other.Descriptor.FullName} on a route"),
        };
}
