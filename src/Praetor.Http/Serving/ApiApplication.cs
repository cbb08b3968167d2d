using System.Diagnostics;
using System.Globalization;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Abstractions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Foundation.Network;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;

namespace Praetor.Http.Serving;

/// <summary>
/// Kestrel's entry point for each request. It finds the route, and applies Consul's checks before the handler runs. It
/// also catches unexpected exceptions, so that they fail only one request.
/// </summary>
internal sealed partial class ApiApplication(
    RouteTable routes,
    ApiSettings settings,
    HttpMetrics metrics,
    ILogger<ApiApplication> logger
) : IHttpApplication<ApiExchange>
{
    private const string UiDisabled =
        "Consul Agent: UI disabled. To enable, set ui_config.enabled=true in the agent configuration and restart.";

    private static readonly string SlowBody = string.Create(
        CultureInfo.InvariantCulture,
        $"Request body arrived too slowly: after {HttpServer.BodyRateMin.GracePeriod.TotalSeconds} seconds "
            + $"at least {HttpServer.BodyRateMin.BytesPerSecond} bytes a second are required"
    );

    private static readonly string TooManyParameters = string.Create(
        CultureInfo.InvariantCulture,
        $"The request has more than {QueryParameters.ParametersMax} query parameters"
    );

    private readonly RequestLog _requests = new(TimeProvider.System, logger);

    public ApiExchange CreateContext(IFeatureCollection contextFeatures)
    {
        // Kestrel keeps one container for each connection, so its requests reuse the exchange and its buffers.
        if (contextFeatures is IHostContextContainer<ApiExchange> container)
        {
            container.HostContext ??= NewExchange();
            container.HostContext.Begin(contextFeatures);
            return container.HostContext;
        }

        var exchange = NewExchange();
        exchange.Begin(contextFeatures);
        return exchange;
    }

    public async Task ProcessRequestAsync(ApiExchange context)
    {
        var began = Stopwatch.GetTimestamp();
        using var span = RequestSpan.Begin(context);
        var timeouts = settings.Timeouts;
        using var reading =
            timeouts.Read > TimeSpan.Zero && context.BodyLength != 0
                ? new RequestDeadline(timeouts.Read, context.AbortIfBodyIsIncomplete)
                : null;
        using var writing = timeouts.Write > TimeSpan.Zero ? new RequestDeadline(timeouts.Write, context.Close) : null;
        try
        {
            await DispatchAsync(context);
        }
        catch (Exception closed)
            when (closed
                    is ConnectionResetException
                        or ConnectionAbortedException
                        or ConnectionClosedException
                        or { InnerException: ConnectionAbortedException }
            )
        {
            // The client disconnected during its upload, does not read the response, has timed out, or holds too much
            // memory. Abort, so that Kestrel does not read the rest of the body.
            context.Abort();
        }
        catch (OperationCanceledException) when (context.Aborted.IsCancellationRequested)
        {
            // The client has disconnected, so no response is needed.
        }
        catch (BadHttpRequestException bad)
        {
            await RejectAsync(context, bad.StatusCode, ToError(bad));
        }
        catch (TrailersTooLargeException large)
        {
            context.CloseAfterResponse();
            await RejectAsync(context, StatusCodes.Status400BadRequest, RpcError.Invalid(large.Message));
        }
        catch (Exception unexpected)
        {
            LogRequestFailed(logger, context.Method, unexpected);
            await RejectAsync(
                context,
                StatusCodes.Status500InternalServerError,
                new RpcError(RpcErrorCode.Internal, "Internal error; see the agent's log")
            );
        }

        settings.Audit?.End(context);
        if (context.Route is { } route)
        {
            var latency = Stopwatch.GetElapsedTime(began);
            metrics.RecordResponse(context, route, latency);
            _requests.Add(context, latency);
            RecognizeLockHolder(context, route);
        }

        if (span is not null)
        {
            RequestSpan.Describe(span, context);
        }
    }

    public void DisposeContext(ApiExchange context, Exception? exception) => context.End();

    /// <summary>
    /// A client agent forwards most requests without resolving their tokens. A lock holder needs a reserve of its own,
    /// and must not count as one client with the other programs on its host.
    /// </summary>
    private void RecognizeLockHolder(ApiExchange exchange, Route route)
    {
        if (
            exchange is { Kind: RequestKind.Exempt or RequestKind.LockQuery, Client.IsVerified: false, Status: 200 }
            && route.MayKeepLock(exchange)
        )
        {
            settings.Queue.Recognize?.Invoke(exchange.Token);
        }
    }

    private ApiExchange NewExchange() =>
        new() { IndentAlways = settings.IndentJson, AgentTokens = settings.AgentTokens };

    private static RpcError ToError(BadHttpRequestException bad) =>
        bad.StatusCode switch
        {
            // Kestrel's text for a slow body names a setting that users do not have.
            StatusCodes.Status408RequestTimeout => new(RpcErrorCode.Interrupted, SlowBody),
            StatusCodes.Status429TooManyRequests => new(RpcErrorCode.Overloaded, bad.Message),
            // The memory budget uses 413 for a request that can never fit, and 500 for such a response.
            StatusCodes.Status413PayloadTooLarge or StatusCodes.Status500InternalServerError => new(
                RpcErrorCode.TooLarge,
                bad.Message
            ),
            _ => RpcError.Invalid(bad.Message),
        };

    private static ValueTask RejectAsync(ApiExchange exchange, int status, RpcError error)
    {
        if (exchange.HasStarted)
        {
            // Part of the response has been sent. Abort, so that the client does not take it as complete.
            exchange.Abort();
            return ValueTask.CompletedTask;
        }

        return exchange.RespondWithErrorAsync(status, error);
    }

    private ValueTask DispatchAsync(ApiExchange exchange)
    {
        if (!RequestTarget.TryParse(exchange.RawTarget, out var target))
        {
            // Load balancers use `OPTIONS *` as a health check (RFC 9110, section 9.3.7).
            return exchange.RawTarget == "*" && HttpMethods.IsOptions(exchange.Method)
                ? exchange.RespondAsync(StatusCodes.Status200OK)
                : exchange.RespondWithTextAsync(StatusCodes.Status400BadRequest, "400 Bad Request");
        }

        exchange.Target = target;
        if (!BrowserRules.HasAllowedHost(exchange, settings))
        {
            return exchange.RespondWithTextAsync(
                StatusCodes.Status403Forbidden,
                $"The Host header is not in http_config.allowed_hosts: {exchange.RequestHeaders.Host}. "
                    + "This rule keeps web pages from reaching the agent through DNS rebinding. Use an IP address or "
                    + "localhost, or list all host names of the HTTP API in that setting"
            );
        }

        var path = target.Path.Span;
        var route = routes.Find(path, out var addSlash);
        var isUnprintable = settings.RejectUnprintablePaths && !target.IsPrintable();
        if ((isUnprintable || !PathCleaning.IsClean(path)) && !HasExactName(route, target))
        {
            return isUnprintable
                ? exchange.RespondAsync(StatusCodes.Status400BadRequest)
                : RedirectReadAsync(exchange, UrlText.EscapePath(PathCleaning.Clean(path).Span));
        }

        if (addSlash || (route is null && settings.WebUi?.LacksSlash(target.Path.ToString()) == true))
        {
            return RedirectReadAsync(exchange, UrlText.EscapePath(path) + "/");
        }

        if (route is { IsForDebuggers: true })
        {
            exchange.Headers.Vary = StringValues.Concat(exchange.Headers.Vary, "Accept-Encoding");
            return HandleAsync(exchange, route);
        }

        foreach (var (name, value) in settings.ResponseHeaders)
        {
            exchange.Headers[name] = value;
        }

        return route is null ? RespondWithoutRouteAsync(exchange) : RespondAsync(exchange, route);
    }

    private static bool HasExactName(Route? route, RequestTarget target) =>
        route is { IsExactName: { } isExact }
        && target.Path.Length > route.Pattern.Length
        && isExact(target.Path.Slice(route.Pattern.Length).ToString());

    /// <summary>
    /// Redirects a read, and rejects a write. After status 301, Python's clients repeat a write without its body, and
    /// Go's client reads instead and reports a success. Status 307 would repeat a recursive deletion of <c>app//</c> at
    /// <c>app/</c>.
    /// </summary>
    private static ValueTask RedirectReadAsync(ApiExchange exchange, string escapedPath)
    {
        if (AccessRules.Reads(exchange.Method))
        {
            return exchange.RedirectAsync(escapedPath);
        }

        exchange.Headers[ErrorCodes.Header] = RpcErrorCode.Invalid.Name;
        return exchange.RespondWithTextAsync(
            StatusCodes.Status400BadRequest,
            $"Invalid URL path: a write to {UrlText.EscapePath(exchange.Target.Path.Span)} is "
                + "not redirected, and nothing "
                + $"was changed. If you mean {escapedPath}, send the request to that path. For a KV key that contains "
                + "\"//\" or the segment \".\" or \"..\", use /v1/txn"
        );
    }

    private ValueTask RespondAsync(ApiExchange exchange, Route route)
    {
        exchange.Route = route;
        exchange.Headers.Vary = StringValues.Concat(exchange.Headers.Vary, "Accept-Encoding");
        exchange.Headers["X-Consul-Default-Acl-Policy"] = settings.DefaultAclPolicy;
        if (settings.TranslateWanAddresses)
        {
            exchange.Headers["X-Consul-Translate-Addresses"] = "true";
        }

        if (AccessRules.Validate(exchange, settings) is { } closed)
        {
            return exchange.RespondWithTextAsync(StatusCodes.Status403Forbidden, closed);
        }

        if (HttpMethods.IsOptions(exchange.Method) && !route.TakesAll)
        {
            exchange.Headers.Allow = route.Allow;
            return exchange.RespondAsync(StatusCodes.Status200OK);
        }

        if (!route.Takes(exchange.Method))
        {
            return exchange.RespondNotAllowedAsync(route.Allow);
        }

        return HandleAsync(exchange, route);
    }

    private ValueTask HandleAsync(ApiExchange exchange, Route route)
    {
        if (!exchange.Query.TryParse(exchange.Target.Query))
        {
            exchange.Headers[ErrorCodes.Header] = RpcErrorCode.Invalid.Name;
            return exchange.Query.IsFull
                ? exchange.RespondWithTextAsync(StatusCodes.Status400BadRequest, TooManyParameters)
                : exchange.RespondAsync(StatusCodes.Status500InternalServerError);
        }

        if (AccessRules.BypassesBlock(route, exchange.Query, settings.BlockedPrefixes))
        {
            return exchange.RespondWithTextAsync(StatusCodes.Status403Forbidden, AccessRules.Blocked);
        }

        settings.Audit?.Begin(exchange);
        if (route.ValidateScope(exchange) is { } rejection)
        {
            return exchange.RespondWithTextAsync(StatusCodes.Status400BadRequest, rejection);
        }

        exchange.PathRest = exchange.Target.Path.Slice(Math.Min(route.Pattern.Length, exchange.Target.Path.Length));
        return RunInQueueAsync(exchange, route);
    }

    private ValueTask RunInQueueAsync(ApiExchange exchange, Route route)
    {
        var client = settings.Queue.GetClient(
            settings.Queue.Identify is null ? "" : exchange.Token,
            exchange.ClientAddress
        );
        var kind = route.Classify(exchange, client);
        if (!exchange.TryLease(client, kind))
        {
            // The idle connections of rejected clients would otherwise fill the rest of the account.
            if (!kind.IsVital)
            {
                exchange.CloseAfterResponse();
            }

            return exchange.RespondWithErrorAsync(OverloadErrors.TooManyOpen);
        }

        exchange.HoldHead();

        // Most requests get a slot at once, and then need no state machine here.
        var admission = client.AdmitAsync(kind);
        return admission.IsCompletedSuccessfully
            ? RunOrRejectAsync(exchange, route, client, kind, admission.Result)
            : WaitAsync(exchange, route, client, kind, admission);
    }

    private static async ValueTask WaitAsync(
        ApiExchange exchange,
        Route route,
        QueueClient client,
        RequestKind kind,
        ValueTask<RejectionReason?> admission
    ) => await RunOrRejectAsync(exchange, route, client, kind, await admission);

    private static ValueTask RunOrRejectAsync(
        ApiExchange exchange,
        Route route,
        QueueClient client,
        RequestKind kind,
        RejectionReason? rejection
    )
    {
        if (rejection is { } reason)
        {
            return exchange.RespondWithErrorAsync(OverloadErrors.FromReason(reason));
        }

        var mayClose = kind.MayBeClosed || client.IsAnonymous;
        return client.RunAsync(
            kind,
            (route, exchange),
            static it => it.route.Handler(it.exchange),
            mayClose ? exchange.Close : null
        );
    }

    /// <summary>Responds to a request for a path outside the API.</summary>
    private async ValueTask RespondWithoutRouteAsync(ApiExchange exchange)
    {
        if (settings.WebUi is { } webUi && await webUi.TryRespondAsync(exchange))
        {
            return;
        }

        var path = exchange.Target.Path;
        await (
            path.Span.SequenceEqual("/"u8)
                ? exchange.RespondWithTextAsync(StatusCodes.Status200OK, UiDisabled)
                : exchange.RespondWithTextAsync(
                    StatusCodes.Status404NotFound,
                    path.StartsWith("/v1/"u8)
                        ? "Invalid URL path: not a recognized HTTP API endpoint\n"
                        : "Invalid URL path: if attempting to use the HTTP API, ensure the path starts with '/v1/'\n"
                )
        );
    }

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception while handling a {Method} request; this is a bug, please report it"
    )]
    private static partial void LogRequestFailed(ILogger logger, string method, Exception unexpected);
}
