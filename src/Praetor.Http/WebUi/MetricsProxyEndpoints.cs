using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Rpc;

namespace Praetor.Http.WebUi;

/// <summary>
/// Forwards the web UI's queries to the metrics backend that <c>ui_config.metrics_proxy</c> names. It forwards only the
/// path and the query parameters. The backend receives none of the client's headers, such as its token or cookies.
/// </summary>
internal sealed partial class MetricsProxyEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [new("GET /v1/internal/ui/metrics-proxy/", Scope.Global, "", ProxyAsync) { IgnoresTokenParameter = true }];

    private async ValueTask ProxyAsync(ApiExchange exchange)
    {
        var ui = agent.Agent.Config.Ui;
        if (settings.WebUi is null)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, "UI is not enabled");
        }
        else if (ui.MetricsProxyUrl.Length == 0)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, "Metrics proxy is not enabled");
        }
        else if (await _permissions.ResolveAsync(exchange) is { } permissions)
        {
            await ForwardIfAllowedAsync(exchange, permissions, ui, settings.WebUi.Sources);
        }
    }

    private static ValueTask ForwardIfAllowedAsync(
        ApiExchange exchange,
        Authorizer permissions,
        UiConfig ui,
        WebUiSources sources
    )
    {
        if (Authorize(permissions) is { } denial)
        {
            return exchange.RespondWithErrorAsync(denial);
        }

        if (BuildUrl(exchange, ui) is not { } url)
        {
            return exchange.RespondBadRequestAsync("Invalid path.");
        }

        if (ui.MetricsProxyPaths is [] || ui.MetricsProxyPaths.Contains("/" + exchange.PathRestText()))
        {
            return ForwardAsync(exchange, url, ui, sources);
        }

        return exchange.RespondAsync(StatusCodes.Status403Forbidden);
    }

    private static RpcError? Authorize(Authorizer permissions)
    {
        if (!permissions.AllowsPrefix(AclResource.Node, AclAccess.Read, []))
        {
            return permissions.Denial(AclResource.Node, AclAccess.Read, "all nodes");
        }

        if (!permissions.AllowsPrefix(AclResource.Service, AclAccess.Read, []))
        {
            return permissions.Denial(AclResource.Service, AclAccess.Read, "all services");
        }

        return null;
    }

    /// <summary>
    /// Null for a path that a backend could resolve to something outside the base URL, by decoding it again or
    /// otherwise.
    /// </summary>
    private static Uri? BuildUrl(ApiExchange exchange, UiConfig ui)
    {
        var path = exchange.PathRest.Span;
        if (path.IndexOf(".."u8) >= 0 || path.ContainsAny("%\\?#"u8))
        {
            return null;
        }

        var query = string.Join(
            '&',
            exchange.Target.Query.Split('&').Where(static pair => Uri.UnescapeDataString(pair.Split('=')[0]) != "token")
        );
        var text =
            $"{ui.MetricsProxyUrl.TrimEnd('/')}/{UrlText.EscapePath(path)}{(query.Length > 0 ? "?" : "")}{query}";
        return Uri.TryCreate(text, UriKind.Absolute, out var url) ? url : null;
    }

    private static async ValueTask ForwardAsync(ApiExchange exchange, Uri url, UiConfig ui, WebUiSources sources)
    {
        try
        {
            using var response = await sources.QueryMetricsBackend(url, ui.MetricsProxyHeaders, exchange.Aborted);
            await RespondAsync(exchange, response);
        }
        catch (HttpRequestException failure)
        {
            LogBackendFailed(sources.Logger, failure.Message);
            await exchange.RespondAsync(StatusCodes.Status502BadGateway);
        }
    }

    [LoggerMessage(LogLevel.Warning, "The metrics backend did not respond: error={Reason}")]
    private static partial void LogBackendFailed(ILogger logger, string reason);

    private static async ValueTask RespondAsync(ApiExchange exchange, HttpResponseMessage response)
    {
        // A backend page must not run scripts in the web UI's origin, where a token may be stored.
        exchange.Headers.ContentSecurityPolicy = "sandbox; default-src 'none'";
        exchange.Headers.XContentTypeOptions = "nosniff";
        var body = await response.Content.ReadAsByteArrayAsync(exchange.Aborted);
        await (
            body is []
                ? exchange.RespondAsync((int)response.StatusCode)
                : exchange.RespondWithBytesAsync(
                    (int)response.StatusCode,
                    body,
                    response.Content.Headers.ContentType?.MediaType ?? ApiExchange.PlainText
                )
        );
    }
}
