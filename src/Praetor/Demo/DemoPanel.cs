using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Praetor.RestClient;

namespace Praetor.Demo;

/// <summary>
/// The demo's page, what it shows, and its buttons. It is no part of the agent, which has no endpoint that kills a
/// process.
/// </summary>
internal sealed class DemoPanel(DemoCluster cluster, Shop shop)
{
    public const int Port = 8550;

    private static readonly ReadOptions Stale = new() { AllowStale = true };

    /// <summary>
    /// Buttons use PUT, which a browser does not send for another site; the check of the host stops DNS rebinding.
    /// </summary>
    public async Task ServeAsync(HttpContext http)
    {
        try
        {
            await (
                (http.Request.Method, http.Request.Path.Value) switch
                {
                    _ when http.Request.Host.Host is not ("127.0.0.1" or "localhost") => RespondAsync(
                        http,
                        403,
                        "Use 127.0.0.1 or localhost."
                    ),
                    ("GET", "/") => ServePageAsync(http),
                    _ when !cluster.IsStarted => RespondAsync(http, 503, "The cluster is starting."),
                    ("GET", "/state") => RespondAsync(
                        http,
                        200,
                        (await StateAsync(http.RequestAborted)).ToJsonString()
                    ),
                    ("PUT", { } path) => RespondAsync(
                        http,
                        await TryActAsync(path, http.RequestAborted) ? 200 : 404,
                        ""
                    ),
                    _ => RespondAsync(http, 404, ""),
                }
            );
        }
        catch (ApiException refused)
        {
            await RespondAsync(http, 502, refused.Message);
        }
    }

    private static Task RespondAsync(HttpContext http, int status, string text)
    {
        (http.Response.StatusCode, http.Response.ContentType) = (status, "text/plain; charset=utf-8");
        return http.Response.WriteAsync(text, http.RequestAborted);
    }

    private static async Task ServePageAsync(HttpContext http)
    {
        await using var page = typeof(DemoPanel).Assembly.GetManifestResourceStream("demo.html")!; // The project embeds it.
        http.Response.ContentType = "text/html; charset=utf-8";
        await page.CopyToAsync(http.Response.Body, http.RequestAborted);
    }

    /// <summary>
    /// Intention and split are read from the cluster, so that changes by the console or the command line show too.
    /// </summary>
    private async Task<JsonObject> StateAsync(CancellationToken cancellationToken)
    {
        var leader = await cluster.LeaderAsync(cancellationToken);
        var servers =
            from server in DemoCluster.Servers
            let role = !cluster.IsRunning(server.Name) ? "killed"
            : server.Name == leader ? "leader"
            : "follower"
            select new JsonObject { ["name"] = server.Name, ["role"] = role };
        var calls =
            from call in shop.Calls
            group call by (Second: call.Time.ToUnixTimeSeconds(), call.Service, call.Status, call.Outcome) into same
            select new JsonObject
            {
                ["second"] = same.Key.Second,
                ["service"] = same.Key.Service,
                ["status"] = same.Key.Status,
                ["answer"] = same.Key.Outcome,
                ["count"] = same.Count(),
            };
        return new JsonObject
        {
            ["servers"] = new JsonArray([.. servers]),
            ["calls"] = new JsonArray([.. calls]),
            ["broken"] = shop.IsBroken,
            ["allowed"] = await cluster.Client.Intentions.CheckAsync(
                "storefront",
                "checkout",
                Stale,
                cancellationToken
            ),
            ["splitter"] = await SplitterAsync(cancellationToken),
        };
    }

    private async Task<JsonNode?> SplitterAsync(CancellationToken cancellationToken)
    {
        try
        {
            return JsonNode.Parse(
                await cluster.Client.ConfigEntries.GetAsync("service-splitter", "catalog", Stale, cancellationToken)
            );
        }
        catch (ApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    private async Task<bool> TryActAsync(string path, CancellationToken cancellationToken)
    {
        switch (path.Split('/')[1..])
        {
            case ["servers", "kill"]:
                cluster.Kill(await cluster.LeaderAsync(cancellationToken) ?? "");
                return true;
            case ["servers", "start"]:
                cluster.StartServers();
                return true;
            case ["payments", ("break" or "repair") and var change]:
                shop.IsBroken = change == "break";
                return true;
            case ["checkout", ("deny" or "allow") and var action]:
                await cluster.Client.Intentions.ReplaceAsync(
                    new()
                    {
                        SourceName = "storefront",
                        DestinationName = "checkout",
                        Action = action,
                    },
                    cancellationToken
                );
                return true;
            case ["canary", var text]
                when byte.TryParse(text, CultureInfo.InvariantCulture, out var percent) && percent <= 100:
                var splitter = $$"""
                    {"Kind": "service-splitter", "Name": "catalog",
                     "Splits": [{"ServiceSubset": "v1", "Weight": {{100
                        - percent}}}, {"ServiceSubset": "v2", "Weight": {{percent}}}]}
                    """;
                return await cluster.Client.ConfigEntries.WriteAsync(
                    Encoding.UTF8.GetBytes(splitter),
                    index: null,
                    cancellationToken
                );
            default:
                return false;
        }
    }
}
