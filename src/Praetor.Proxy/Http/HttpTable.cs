using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;

namespace Praetor.Proxy.Http;

/// <summary>The compiled HTTP settings of a filter chain. Only <c>UsesRegex</c> changes.</summary>
internal sealed class HttpTable
{
    // Envoy's default and maximum.
    private const int HeadersKiBDefault = 60;
    private const int HeadersKiBMax = 8192;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public HttpTable(HttpConnectionManager settings, TableContext context)
    {
        Settings = settings;
        RoutesName = settings.Rds?.RouteConfigName;
        Routes = RoutesName is null ? new RouteTable(settings.RouteConfig ?? new(), context) : null;
        Filters =
        [
            .. from filter in settings.HttpFilters
            let compiled = RequestFilters.ForListener(filter.TypedConfig, context)
            where compiled is not null
            select (filter.Name, compiled),
        ];
        if (settings.Tracing?.RandomSampling?.Value > 0)
        {
            // Every listener has this field, with the value zero unless a user has set it.
            context.Log.Ignored("Tracing.random_sampling");
        }

        Logs = AccessLogFormat.CompileAll(settings.AccessLog);
        IdleTimeout = settings.StreamIdleTimeout.TimeoutOr(TimeSpan.FromMinutes(5));
        HeadersKiB = Math.Clamp(settings.MaxRequestHeadersKb.Or(HeadersKiBDefault), 1, HeadersKiBMax);
        AllowsWebSockets = settings.UpgradeConfigs.Any(static it =>
            it.UpgradeType.Equals("websocket", StringComparison.OrdinalIgnoreCase)
        );
    }

    /// <summary>The original xDS message, which is never modified.</summary>
    public HttpConnectionManager Settings { get; }

    /// <summary>The name of the RDS resource; null if the listener has inline <see cref="Routes"/>.</summary>
    public string? RoutesName { get; }

    public RouteTable? Routes { get; }

    /// <summary>In the order in which they see a request.</summary>
    public (string Name, IRequestFilter Filter)[] Filters { get; }

    public IReadOnlyList<AccessLogFormat> Logs { get; }

    /// <summary>How long a request and its response may transfer no data, unless the route overrides it.</summary>
    public TimeSpan IdleTimeout { get; }

    /// <summary>The maximum total size of a request's headers.</summary>
    public int HeadersKiB { get; }

    public bool AllowsWebSockets { get; }

    /// <summary>
    /// Whether any request has met a regular expression, which can take a tenth of a second. Later requests are then
    /// handled on the thread pool, so that they do not delay other connections. This is the only value that changes.
    /// </summary>
    public bool UsesRegex { get; set; }
}
