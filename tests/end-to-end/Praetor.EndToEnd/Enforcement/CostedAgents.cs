using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// A server and a client agent that deny by default, with records for every row of permissions.txt, and what both have
/// spent.
/// </summary>
public sealed class CostedAgents : IAsyncLifetime
{
    /// <summary>The memory that the server believes it has, so that its limits do not depend on the host.</summary>
    internal const long ServerMemory = 1L << 30;

    internal AgentProcess Server { get; } =
        Agent($"'acl':{{'tokens':{{'initial_management':'{TokenRequests.Management}'}}}}");

    internal AgentProcess Client { get; } = Agent("'node_name':'gamma','server':false,'bootstrap_expect':0");

    internal IReadOnlyList<PermissionRow> Rows { get; private set; } = [];

    /// <summary>The characters in the logs of both.</summary>
    internal int Logged => Both.Sum(static it => it.Process.Output.Length + it.Process.Errors.Length);

    private AgentProcess[] Both => [Server, Client];

    public async ValueTask InitializeAsync()
    {
        Server.WriteConfig("71-queue.json", TokenRequests.Json("{'limits':{'queue_timeout':'2s'}}"));
        await Server.StartAsync("env", $"DOTNET_GCHeapHardLimit={ServerMemory:x}");
        await Server.UntilAsync(TokenRequests.Management, "GET /v1/acl/token/self", static it => it.Status == 200);
        Client.WriteConfig("70-join.json", TokenRequests.Json($"{{'retry_join':['127.0.0.1:{Server.SerfLanPort}']}}"));
        await Client.StartAsync();
        await Server.ManageAsync(
            "PUT /v1/catalog/register",
            "{'Node':'ext','Address':'10.9.8.7','Service':{'Service':'web'}}"
        );
        await Server.ManageAsync("POST /v1/query", "{'Name':'web','Service':{'Service':'web'}}");
        await Server.ManageAsync(
            "POST /v1/query",
            $"{{'Name':'{CostlyCalls.Template}','Template':{{'Type':'name_prefix_match','Regexp':'{string.Concat(Enumerable.Repeat("(?:a?){1000}", 4))}b'}},'Service':{{'Service':'web'}}}}"
        );
        for (var directory = 0; directory < 80; directory++)
        {
            var keys = Enumerable
                .Range(0, 125)
                .Select(it => $"{{'KV':{{'Verb':'set','Key':'vault/key/{directory}/{it}'}}}}");
            await Server.ManageAsync("PUT /v1/txn", $"[{string.Join(',', keys)}]");
        }

        Rows = await Task.WhenAll(PermissionRow.All.Select(new RowSubjects(Client, "gamma").CreateAsync));
        await Server.UntilAsync(
            TokenRequests.Management,
            "GET /v1/health/node/gamma",
            static it => it.Has("serfHealth")
        );
        await Server.UntilAsync(
            TokenRequests.Management,
            "GET /v1/catalog/node/alpha",
            static it => it.Has("lan_ipv4")
        );

        // The first regular expression with classes makes the tables of Unicode, once for the process.
        foreach (var path in (string[])["catalog/nodes", "agent/checks"])
        {
            await Client.SendAsync("", $"GET /v1/{path}?filter={Uri.EscapeDataString(CostlyCalls.Filters[0])}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await Server.DisposeAsync();
    }

    /// <summary>What the server and the client agent have spent since they started.</summary>
    internal Task<Usage[]> UsageAsync() => Task.WhenAll(Both.Select(ReadUsageAsync));

    /// <summary>The blocking queries and subscriptions at the server.</summary>
    internal async Task<long> WaitingAsync() =>
        await MetricAsync(Server, "consul_rpc_queries_blocking")
        + await MetricAsync(Server, "consul_grpc_server_streams");

    internal async Task<string> LastIndexAsync() =>
        (string)
            JsonNode.Parse((await Server.ManageAsync("GET /v1/agent/self")).Text)!["Stats"]!["raft"]![
                "last_log_index"
            ]!;

    private static AgentProcess Agent(string members)
    {
        var agent = new AgentProcess(static _ =>
            TokenRequests.Json(
                $$"""
                {
                  'disable_coordinates': true, 'telemetry': { 'prometheus_retention_time': '1h', 'disable_hostname': true },
                  'limits': { 'rpc_max_conns_per_client': 1000 },
                  'acl': { 'enabled': true, 'default_policy': 'deny', 'tokens': { 'agent': '{{TokenRequests.Management}}' } }
                }
                """
            )
        );
        agent.WriteConfig("60-role.json", TokenRequests.Json($"{{{members}}}"));
        return agent;
    }

    private static async Task<Usage> ReadUsageAsync(AgentProcess agent)
    {
        using var process = Process.GetProcessById(agent.Process.Id);
        return new Usage(
            await MetricAsync(agent, "go_memstats_alloc_bytes_total"),
            process.TotalProcessorTime,
            process.PeakWorkingSet64
        );
    }

    private static async Task<long> MetricAsync(AgentProcess agent, string name)
    {
        var lines = (await agent.ManageAsync("GET /v1/agent/metrics?format=prometheus")).Text.Split('\n');
        var value = lines.Single(it => it.StartsWith(name + " ", StringComparison.Ordinal))[name.Length..];
        return (long)double.Parse(value, CultureInfo.InvariantCulture);
    }

    /// <summary>What a process has spent.</summary>
    /// <param name="Allocated">Bytes, also those that were collected since.</param>
    /// <param name="Processor">Its time on all processors, to which other processes on the host add nothing.</param>
    /// <param name="PeakMemory">The most bytes that it had resident.</param>
    internal readonly record struct Usage(long Allocated, TimeSpan Processor, long PeakMemory)
    {
        /// <summary>Of each figure, the largest growth in any of the processes.</summary>
        public static Usage Between(Usage[] before, Usage[] after)
        {
            var pairs = after.Zip(before).ToList();
            return new Usage(
                pairs.Max(static it => it.First.Allocated - it.Second.Allocated),
                pairs.Max(static it => it.First.Processor - it.Second.Processor),
                pairs.Max(static it => it.First.PeakMemory - it.Second.PeakMemory)
            );
        }
    }
}
