using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Input;

/// <summary>
/// Goal: no route can be made to fail by what it is sent.
/// Method: each method of each route in tests/support/routes.md gets each fault. A route that reads the faulty part
/// responds with the status of the fault; one that does not read it responds as without the fault. What was rejected is
/// sent once more to an agent at rest, whose state must stay the same.
/// </summary>
public sealed partial class BadInputTests
{
    private const long ResidentMax = 400L * 1024 * 1024;
    private const string Token = "11111111-2222-3333-4444-555555555555";

    private static readonly string[] AnyMethod = ["GET", "PUT", "POST", "DELETE"];

    [Fact]
    public async Task Every_route_rejects_bad_input_and_changes_nothing()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["disable_coordinates"] = true });
        await agent.StartAsync();
        var address = new IPEndPoint(IPAddress.Loopback, agent.HttpPort);
        var wrong = new List<string>();
        var rejected = new List<RawRequest>();
        foreach (var (method, target) in Targets())
        {
            var usual = await new RawRequest(method, target, Fault.None).SendAsync(address);
            foreach (var fault in ListFaults(method, target))
            {
                var request = new RawRequest(method, target, fault);
                var response = await RespondAsync(request, address);
                if (response.Status >= 400)
                {
                    rejected.Add(request);
                }

                if (
                    response.Status != fault.Status && response.Status != usual.Status && !IsOwnLimit(response)
                    || IsBug(response)
                )
                {
                    wrong.Add($"{request}: {response}; without the fault: {usual.Status}");
                }
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
        Assert.All(
            Fault.OfBodies.Concat(Fault.OfParameters),
            fault =>
                Assert.True(rejected.Count(request => request.Fault == fault) > 5, $"{fault.Name} is hardly rejected")
        );
        await NothingChangesAsync(agent, address, rejected);
        Assert.InRange(Resident(agent), 1, ResidentMax);
    }

    /// <summary>
    /// The routes that read a body all wait side by side, since each waits for the agent's whole grace time.
    /// </summary>
    [Fact]
    public async Task Every_route_that_reads_a_body_times_out_when_it_stops_arriving_and_changes_nothing()
    {
        await using var agent = new AgentProcess(static _ => WithAllPermissions());
        await agent.StartAsync();
        await Eventually.HoldsAsync(
            "the leader has created the token",
            () => agent.Http.GetStringAsync("/v1/acl/token/self"),
            static token => token.Contains(Token, StringComparison.Ordinal)
        );
        var address = new IPEndPoint(IPAddress.Loopback, agent.HttpPort);
        var reading = new List<RawRequest>();
        foreach (var (method, target) in Targets())
        {
            var slow = new RawRequest(method, target, Fault.Slow);
            var withheld = await (slow with { Fault = Fault.Withheld }).SendAsync(address);
            if (withheld.Status == Fault.Withheld.Status)
            {
                reading.Add(slow);
                continue;
            }

            var usual = await (slow with { Fault = Fault.None }).SendAsync(address);
            var response = await RespondAsync(slow, address);
            Assert.True(response.Status == usual.Status, $"{slow}: {response}; without the fault: {usual.Status}");
        }

        Assert.True(reading.Count > 30, $"Only {reading.Count} routes read a body.");
        var before = await StateAtRestAsync(agent);

        var responses = await Task.WhenAll(reading.Select(request => RespondAsync(request, address)));

        Assert.All(reading.Zip(responses), static sent => Assert.Equal(Fault.Slow.Status, sent.Second.Status));
        Assert.Equal(before, await StateAsync(agent));
    }

    /// <summary>
    /// Some routes reject a request before they read its body if access control is off, or if the token lacks a
    /// permission.
    /// </summary>
    private static JsonObject WithAllPermissions() =>
        new()
        {
            ["disable_coordinates"] = true,
            ["acl"] = new JsonObject
            {
                ["enabled"] = true,
                ["tokens"] = new JsonObject { ["initial_management"] = Token, ["default"] = Token },
            },
        };

    private static IEnumerable<Fault> ListFaults(string method, string target) =>
        (method, target) switch
        {
            // The agent does not forward a request for peerings, so it rejects another datacenter itself.
            ("GET", _) when target.StartsWith("/v1/peering", StringComparison.Ordinal) => Fault.OfParameters.Select(
                static fault => fault.Name == "dc=nowhere" ? fault with { Status = 400 } : fault
            ),
            ("GET", _) => Fault.OfParameters,
            // A snapshot may have any length: one that is announced and not sent is a body that stops arriving.
            ("PUT", "/v1/snapshot") => Fault.OfBodies.Where(static fault => fault != Fault.Terabyte),
            _ => Fault.OfBodies,
        };

    private static async Task NothingChangesAsync(AgentProcess agent, IPEndPoint address, List<RawRequest> rejected)
    {
        var before = await StateAtRestAsync(agent);
        foreach (var route in rejected.GroupBy(static request => (request.Method, request.Target)))
        {
            foreach (var request in route)
            {
                await request.SendAsync(address);
            }

            var after = await StateAsync(agent);
            Assert.True(before == after, $"A rejected {route.Key} changed the state:\n{before}\n{after}");
        }
    }

    private static IEnumerable<(string Method, string Target)> Targets()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "tests/support/routes.md"));
        var routes = Row().Matches(page);
        Assert.True(routes.Count > 50, "The page has no table of routes any more.");
        return from route in routes
            let path = route.Groups[1].Value
            // It does what it is asked for with any body, and ends the agent.
            where path != "/v1/agent/leave"
            let methods = route.Groups[2].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            from method in methods is [] ? AnyMethod : methods
            select (method, path.EndsWith('/') ? path + "x" : path);
    }

    private static async Task<RawResponse> RespondAsync(RawRequest request, IPEndPoint address)
    {
        try
        {
            return await request.SendAsync(address);
        }
        catch (Exception none) when (none is IOException or OperationCanceledException)
        {
            return new RawResponse(0, none.Message);
        }
    }

    /// <summary>An event takes any bytes as its payload, but only a few.</summary>
    private static bool IsOwnLimit(RawResponse response) =>
        response.Text.Contains("user event exceeds configured limit", StringComparison.Ordinal);

    private static bool IsBug(RawResponse response) =>
        response.Text.StartsWith("Internal error", StringComparison.Ordinal);

    /// <summary>What the servers keep, and what the agent does.</summary>
    private static async Task<string> StateAsync(AgentProcess agent)
    {
        using var hashes = await agent.Http.PutAsync("/v1/praetor/state-hash", null);
        var servers = JsonNode.Parse(await hashes.Content.ReadAsStringAsync())!["Servers"]!; // Or it fails, with the response.
        var services = await agent.Http.GetStringAsync("/v1/agent/services");
        return $"{servers[0]!["Hash"]} {services} {await agent.Http.GetStringAsync("/v1/agent/checks")}";
    }

    /// <summary>The state when all that was accepted has reached the catalog.</summary>
    private static async Task<string> StateAtRestAsync(AgentProcess agent)
    {
        var last = "";
        return await Eventually.HoldsAsync(
            "the state is the same twice",
            () => StateAsync(agent),
            state => state == Interlocked.Exchange(ref last, state)
        );
    }

    private static long Resident(AgentProcess agent)
    {
        using var process = System.Diagnostics.Process.GetProcessById(agent.Process.Id);
        return process.PeakWorkingSet64;
    }

    [GeneratedRegex(@"^\| `([^`]+)` \| ([A-Z ]*) ?\|", RegexOptions.Multiline)]
    private static partial Regex Row();
}
