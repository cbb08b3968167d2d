using System.Net;
using System.Net.Sockets;
using Praetor.EndToEnd.Processes;
using Praetor.Model.Rpc;
using Usage = Praetor.EndToEnd.Enforcement.CostedAgents.Usage;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// Goal: a caller without permissions cannot make an agent or a server work, log or keep much, with one call or with
/// many at once. Method: the <see cref="CostlyCalls"/> are sent, and what both processes spend is compared with bounds.
/// None of the figures is wall time, so none depends on the host's load.
/// </summary>
public sealed class CostTests(CostedAgents agents) : IClassFixture<CostedAgents>
{
    // The client agent keeps the root certificates up to date for all anonymous clients, whatever their parameters are.
    private const int RootsQueries = 1;

    // For all forms of one call together, in each process. Rejecting the largest filter takes half of it; most calls
    // take far less.
    private const long AllocatedMax = 24 << 20;
    private const int LoggedMax = 64 * 1024;

    // The growth of each process under all calls at once: twice what was seen.
    private const long PeakMemoryMax = 512 << 20;

    private const int Connections = 64;

    // For all forms of one call, in each process. A debug build takes less than 0.15 s for any.
    private static readonly TimeSpan ProcessorMax = TimeSpan.FromSeconds(2);

    // For all calls at once, in each process. A debug build takes 7 s.
    private static readonly TimeSpan SumProcessorMax = TimeSpan.FromSeconds(40);

    [Fact]
    public async Task Caller_without_permissions_costs_little_and_leaves_nothing_behind()
    {
        var (index, logged, waiting) = (await agents.LastIndexAsync(), agents.Logged, await agents.WaitingAsync());
        var costly = new List<string>();
        var usage = await agents.UsageAsync();

        foreach (var (name, send) in new CostlyCalls(agents).All)
        {
            await send();
            var before = usage;
            usage = await agents.UsageAsync();
            var spent = Usage.Between(before, usage);
            if (spent.Allocated is <= 0 or > AllocatedMax || spent.Processor > ProcessorMax)
            {
                costly.Add($"{name}: {spent}");
            }
        }

        Assert.True(costly.Count == 0, string.Join('\n', costly));
        Assert.InRange(agents.Logged - logged, 0, LoggedMax);
        Assert.Equal(index, await agents.LastIndexAsync());
        await Eventually.HoldsAsync(
            "no query or subscription is left",
            agents.WaitingAsync,
            left => left <= waiting + RootsQueries
        );
    }

    /// <summary>
    /// One address keeps as many large and small queries waiting as it can, and meanwhile all calls come from many
    /// connections.
    /// </summary>
    [Fact]
    public async Task Many_unauthorized_clients_cost_little_and_do_not_block_other_clients()
    {
        var (before, logged, waiting) = (await agents.UsageAsync(), agents.Logged, await agents.WaitingAsync());

        await using (var holder = new JsonCalls(agents.Server.ServerPort, IPAddress.Parse("127.0.0.2")))
        {
            // The large queries exceed the memory for anonymous clients, so the last of them wait and are then
            // rejected.
            var rejections = await HoldAsync(holder, keyLength: 700_000, rounds: 2, callsEach: 10);
            Assert.StartsWith(
                WellKnownErrors.RateLimited + ": ",
                Assert.Single(rejections.Distinct()),
                StringComparison.Ordinal
            );
            Assert.Empty(await HoldAsync(holder, keyLength: 1, rounds: 1, callsEach: 5000));
            Assert.Equal(
                200,
                (
                    await holder.SendAsync(
                        TokenRequests.Management,
                        "KVS.Apply",
                        "{'Op':'set','DirEnt':{'Key':'held'}}"
                    )
                ).Status
            );

            var calls = Parallel.ForEachAsync(
                new CostlyCalls(agents).All,
                new ParallelOptions { MaxDegreeOfParallelism = Connections },
                static async (call, _) => await call.SendAsync()
            );
            await Task.WhenAll(calls, FailConnectionsAsync(), WriteAndReadUntilAsync(calls));
        }

        var spent = Usage.Between(before, await agents.UsageAsync());
        Assert.InRange(spent.PeakMemory, 1, PeakMemoryMax);
        Assert.InRange(spent.Processor, TimeSpan.FromTicks(1), SumProcessorMax);
        Assert.InRange(agents.Logged - logged, 0, LoggedMax);
        await Eventually.HoldsAsync(
            "no query or subscription is left",
            agents.WaitingAsync,
            left => left <= waiting + RootsQueries
        );
    }

    /// <summary>
    /// Sends blocking queries, in each round until all wait or are rejected. Returns the errors of those that were
    /// rejected.
    /// </summary>
    private async Task<IEnumerable<string>> HoldAsync(JsonCalls holder, int keyLength, int rounds, int callsEach)
    {
        var body = $"{{'Key':'{new string('k', keyLength)}','MinQueryIndex':999999,'MaxQueryTime':600000000000}}";
        var calls = new List<Task<Reply>>();
        for (var round = 0; round < rounds; round++)
        {
            calls.AddRange(Enumerable.Range(0, callsEach).Select(_ => holder.SendAsync("", "KVS.List", body)));
            await Eventually.HoldsAsync(
                "every query waits or is rejected",
                agents.WaitingAsync,
                waiting => waiting >= calls.Count(static it => !it.IsCompleted)
            );
        }

        return (await Task.WhenAll(calls.Where(static it => it.IsCompleted))).Select(static it => it.Text);
    }

    /// <summary>With a first byte that means nothing. A line for each would be twice what may be logged.</summary>
    private Task FailConnectionsAsync() =>
        Parallel.ForAsync(
            0,
            1000,
            new ParallelOptions { MaxDegreeOfParallelism = Connections },
            async (_, cancellationToken) =>
            {
                using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(IPAddress.Loopback, agents.Server.ServerPort, cancellationToken);
                await socket.SendAsync(new byte[] { 99 }, cancellationToken);
                Assert.Equal(0, await socket.ReceiveAsync(new byte[1], cancellationToken));
            }
        );

    /// <summary>Through the client agent, with a value that is too large to pass beside the budgets.</summary>
    private async Task WriteAndReadUntilAsync(Task end)
    {
        do
        {
            var value = Guid.NewGuid() + new string('v', 20_000);
            await agents.Client.ManageAsync("PUT /v1/kv/served", value);
            Assert.Equal(value, (await agents.Client.ManageAsync("GET /v1/kv/served?raw")).Text);
        } while (!end.IsCompleted);
    }
}
