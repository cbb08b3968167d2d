using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Praetor.RestClient;

namespace Praetor.Demo;

/// <summary>
/// Serves the demo's state and buttons under <c>/demo/</c>, and the web UI on all other paths. The buttons are not part
/// of the agent, which has no endpoint that kills a process.
/// </summary>
internal sealed class DemoPanel(DemoCluster cluster, Shop shop, AgentRelay relay, TimeProvider time)
{
    public const int Port = 8550;

    private const string Prefix = "/demo/";

    private static readonly ReadOptions Stale = new() { AllowStale = true };

    /// <summary>
    /// The buttons use PUT, which browsers do not send across sites. Checking the Host header prevents DNS rebinding.
    /// </summary>
    public async Task ServeAsync(HttpContext http)
    {
        if (http.Request.Host.Host is not ("127.0.0.1" or "localhost"))
        {
            await RespondAsync(http, 403, "Use 127.0.0.1 or localhost.");
            return;
        }

        if (!cluster.IsStarted)
        {
            http.Response.Headers["Refresh"] = "1";
            await RespondAsync(http, 503, "The cluster is starting.");
            return;
        }

        try
        {
            await RouteAsync(http);
        }
        catch (ApiException rejected)
        {
            await RespondAsync(http, 502, rejected.Message);
        }
    }

    private async Task RouteAsync(HttpContext http)
    {
        switch (http.Request.Method, http.Request.Path.Value)
        {
            case ("GET", "/"):
                http.Response.Redirect("/ui/dc1/mesh/topology");
                break;
            case ("GET", Prefix + "state"):
                await RespondAsync(http, 200, (await StateAsync(http.RequestAborted)).ToJsonString());
                break;
            case ("PUT", Prefix + "servers/kill"):
                await KillLeaderAsync(http);
                break;
            case ("PUT", { } path) when path.StartsWith(Prefix, StringComparison.Ordinal):
                await PressAsync(http, path[Prefix.Length..]);
                break;
            default:
                await relay.ServeAsync(http);
                break;
        }
    }

    private async Task KillLeaderAsync(HttpContext http)
    {
        var leader = await cluster.LeaderAsync(http.RequestAborted);
        var experiment = new Experiment("servers/kill", time);
        if (leader is null || !cluster.TryKill(leader))
        {
            await RespondAsync(http, 409, "The demo kills the leader only while all three servers are running.");
            return;
        }

        shop.Experiment = experiment;

        // The measurement must finish even if the browser leaves the page.
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1), time);
        await DemoCluster.AwaitNewLeaderAsync(leader, time, deadline.Token);
        experiment.TookEffect();
    }

    private async Task PressAsync(HttpContext http, string action)
    {
        var experiment = new Experiment(action, time);
        if (await TryActAsync(action, http.RequestAborted))
        {
            shop.Experiment = experiment;
        }
        else
        {
            await RespondAsync(http, 404, "The demo has no such button.");
        }
    }

    private static Task RespondAsync(HttpContext http, int status, string text)
    {
        (http.Response.StatusCode, http.Response.ContentType) = (status, "text/plain; charset=utf-8");
        return http.Response.WriteAsync(text, http.RequestAborted);
    }

    /// <summary>
    /// Reads the intention and the splitter from the cluster, so that the panel also shows changes from the web UI or
    /// the command line.
    /// </summary>
    private async Task<JsonObject> StateAsync(CancellationToken cancellationToken)
    {
        var leader = await cluster.LeaderAsync(cancellationToken);
        var servers =
            from server in DemoCluster.Servers
            select new JsonObject { ["name"] = server.Name, ["role"] = DescribeRole(server.Name, leader) };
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
            ["experiment"] = shop.Experiment?.ToJson(),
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

    private string DescribeRole(string server, string? leader)
    {
        if (!cluster.IsRunning(server))
        {
            return "killed";
        }

        return server == leader ? "leader" : "follower";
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

    private async Task<bool> TryActAsync(string button, CancellationToken cancellationToken)
    {
        switch (button.Split('/'))
        {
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
