using System.Collections.Concurrent;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;
using Praetor.Http.Exchanges;

namespace Praetor.Http.WebUi;

/// <summary>
/// Serves the files of the web UI, either from the executable or from the directory <c>ui_config.dir</c>. These
/// requests need no ACL permissions.
/// </summary>
/// <param name="path">The URL path of the web UI, with a slash at both ends, such as <c>/ui/</c>.</param>
/// <param name="sources">The files and settings of the web UI.</param>
public sealed partial class WebUiFiles(string path, WebUiSources sources)
{
    /// <summary>The path from which Consul's web UI loads the scripts of metrics providers.</summary>
    internal const string ProviderScripts = Assets + "compiled-metrics-providers.js";

    private const string Assets = "assets/";
    private const string Index = "index.html";
    private const string Robots = "robots.txt";
    private const string NoRobots = "# http://www.robotstxt.org\nUser-agent: *\nDisallow: /\n";

    // Each embedded file is compressed by its first request. Only files that exist are added.
    private readonly ConcurrentDictionary<string, byte[]> _compressed = new(StringComparer.Ordinal);

    internal WebUiSources Sources => sources;

    /// <summary>Whether a path is the web UI's path without its trailing slash.</summary>
    internal bool LacksSlash(string requestPath) => requestPath + "/" == path;

    /// <summary>Serves a request that matches no API route. Returns false if it is not for the web UI either.</summary>
    internal async ValueTask<bool> TryRespondAsync(ApiExchange exchange)
    {
        var requestPath = exchange.Target.Path.ToString();
        if (requestPath == "/" && path != "/")
        {
            await exchange.RedirectAsync(path);
            return true;
        }

        if (requestPath == "/" + Robots || requestPath == path + Robots)
        {
            exchange.Headers.AcceptRanges = "bytes";
            await exchange.RespondWithTextAsync(StatusCodes.Status200OK, NoRobots);
            return true;
        }

        // If the web UI is at the root, a misspelled API request must not get the page with status 200.
        if (
            !requestPath.StartsWith(path, StringComparison.Ordinal)
            || (path == "/" && requestPath.StartsWith("/v1/", StringComparison.Ordinal))
        )
        {
            return false;
        }

        await (
            requestPath[path.Length..] switch
            {
                "" => RespondWithPageAsync(exchange),
                Index => exchange.RedirectAsync("./"),
                ProviderScripts => RespondWithProvidersAsync(exchange),
                var name => RespondWithFileAsync(exchange, name.EndsWith('/') ? name + Index : name),
            }
        );
        return true;
    }

    private async ValueTask RespondWithPageAsync(ApiExchange exchange)
    {
        if (await sources.ReadFile(Index, exchange.Aborted) is not { } template)
        {
            await RespondNotFoundAsync(exchange);
            return;
        }

        var prefix = ForwardedPrefix.Read(exchange.RequestHeaders, path);
        var (page, policy) = WebUiPage.Render(template, (prefix, path), sources);

        // The page contains its policy too. Clients other than browsers get the headers that Consul sends.
        if (policy is not null && IsBrowser(exchange.RequestHeaders))
        {
            exchange.Headers.CacheControl = "no-store";

            // Appended: a policy of http_config.response_headers applies too.
            exchange.Headers.Append("Content-Security-Policy", policy);
        }

        exchange.Headers.AcceptRanges = "bytes";
        await exchange.RespondWithBytesAsync(StatusCodes.Status200OK, page, GetContentType(Index));
    }

    private static bool IsBrowser(IHeaderDictionary request) =>
        request.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
        || request.UserAgent.ToString().StartsWith("Mozilla/", StringComparison.Ordinal);

    private async ValueTask RespondWithFileAsync(ApiExchange exchange, string name)
    {
        var isAsset = name.StartsWith(Assets, StringComparison.Ordinal);
        if (await sources.ReadFile(name, exchange.Aborted) is not { } bytes)
        {
            // The web UI's own routes are not files, and get the index page. A browser must not get that page in place
            // of a missing asset.
            await (
                isAsset && IsBrowser(exchange.RequestHeaders)
                    ? RespondNotFoundAsync(exchange)
                    : RespondWithPageAsync(exchange)
            );
            return;
        }

        // The names of our own assets contain a hash of the content.
        exchange.Headers.CacheControl =
            sources.IsEmbedded && isAsset ? "public, max-age=31536000, immutable" : "no-cache";
        exchange.Headers.Vary = StringValues.Concat(exchange.Headers.Vary, "Accept-Encoding");
        exchange.Headers.XContentTypeOptions = "nosniff";
        await (
            sources.IsEmbedded && AcceptEncoding.TakesGzip(exchange.RequestHeaders.AcceptEncoding)
                ? exchange.RespondWithGzipAsync(
                    _compressed.GetOrAdd(name, static (_, it) => GzipEncoder.EncodeWhole(it), bytes),
                    GetContentType(name)
                )
                : exchange.RespondWithBytesAsync(StatusCodes.Status200OK, bytes, GetContentType(name))
        );
    }

    private async ValueTask RespondWithProvidersAsync(ApiExchange exchange)
    {
        var scripts = new StringBuilder();
        try
        {
            foreach (var file in sources.Config().Ui.MetricsProviderFiles)
            {
                scripts.Append(await sources.ReadScript(file, exchange.Aborted)).Append("\n;\n");
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            LogScriptUnreadable(sources.Logger, failure.Message);
            await exchange.RespondWithTextAsync(
                StatusCodes.Status500InternalServerError,
                "A provider JS file cannot be read; see the agent's log\n"
            );
            return;
        }

        exchange.Headers.XContentTypeOptions = "nosniff";
        await (
            scripts.Length == 0
                ? exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, "No provider JS files configured\n")
                : exchange.RespondWithTextAsync(
                    StatusCodes.Status200OK,
                    scripts.ToString(),
                    GetContentType(ProviderScripts)
                )
        );
    }

    [LoggerMessage(LogLevel.Error, "A file of ui_config.metrics_provider_files cannot be read: error={Reason}")]
    private static partial void LogScriptUnreadable(ILogger logger, string reason);

    private static ValueTask RespondNotFoundAsync(ApiExchange exchange) =>
        exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, "404 page not found\n");

    private static string GetContentType(string name) =>
        Path.GetExtension(name).ToLowerInvariant() switch
        {
            ".html" or ".htm" => "text/html; charset=utf-8",
            ".css" => "text/css; charset=utf-8",
            ".js" or ".mjs" => "text/javascript; charset=utf-8",
            ".json" or ".map" => "application/json",
            ".svg" => "image/svg+xml",
            ".png" => "image/png",
            ".jpg" or ".jpeg" => "image/jpeg",
            ".gif" => "image/gif",
            ".ico" => "image/x-icon",
            ".woff2" => "font/woff2",
            ".woff" => "font/woff",
            ".wasm" => "application/wasm",
            ".txt" => "text/plain; charset=utf-8",
            _ => "application/octet-stream",
        };
}
