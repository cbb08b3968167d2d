using Praetor.Foundation.Limits;
using Praetor.Gossip.Pool;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Collects the busiest clients of this agent and of each server, for <c>praetor top</c>. It needs no leader. The
/// caller must check the permission for this agent's part. Thread-safe.
/// </summary>
public sealed class ClientSurvey(
    GossipPool pool,
    OwnReport own,
    FairQueue queue,
    IRemoteServers remote,
    TimeProvider time
)
{
    private const int ClientsMax = 20;

    // A client with few but expensive requests must not be pushed out by the rates of others.
    private const int ExpensiveMax = 5;

    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(5);

    /// <summary>Returns the busiest clients of a queue, without the name of the node.</summary>
    public static AgentClients Read(FairQueue queue)
    {
        var active = queue
            .Clients.Select(static it => (Client: it, Use: it.LastPeriod, Open: it.OpenCount))
            .Where(static it => it.Use.RequestsPerSecond > 0 || it.Open > 0)
            .OrderByDescending(static it => it.Use.RequestsPerSecond)
            .ToList();
        var busiest = active
            .OrderByDescending(static it => it.Use.Processors)
            .Take(ExpensiveMax)
            .Union(active.OrderByDescending(static it => it.Open).Take(ExpensiveMax))
            .Union(active)
            .Take(ClientsMax)
            .OrderByDescending(static it => it.Use.RequestsPerSecond)
            .Select(static it => new BusyClient
            {
                AccessorID = it.Client.Id.Name as string ?? "",
                Address = (it.Client.Id.Name is string ? it.Client.LastAddress : it.Client.Id.Name)?.ToString() ?? "",
                Handshakes = it.Client.Id.Level == ClientLevel.Handshake,
                RequestsPerSecond = Math.Round(it.Use.RequestsPerSecond, 1),
                ProcessorPercent = Math.Round(it.Use.Processors * 100, 1),
                OpenRequests = it.Open,
            });
        return new AgentClients { Clients = [.. busiest] };
    }

    /// <summary>Returns this agent first, and then the servers.</summary>
    /// <param name="token">The ACL token for the requests to the servers.</param>
    public async Task<IReadOnlyList<AgentClients>> RunAsync(string token, CancellationToken cancellationToken)
    {
        var servers = own.Servers()
            .Where(it => it.Member.Name != pool.Name)
            .OrderBy(static it => it.Member.Name, StringComparer.Ordinal);
        return
        [
            Read(queue) with
            {
                Node = pool.Name,
            },
            .. await Task.WhenAll(servers.Select(it => FetchAsync(it.Server, token, cancellationToken))),
        ];
    }

    private async Task<AgentClients> FetchAsync(ServerMember server, string token, CancellationToken cancellationToken)
    {
        var request = new DCSpecificRequest { Token = token, AllowStale = true };
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(server.Address, StatusMethods.Clients, request, ended),
            ResponseTimeMax,
            time,
            cancellationToken
        );
        return result.Match(
            clients => clients with { Node = server.Name },
            error => new AgentClients
            {
                Node = server.Name,
                Error = error.IsUnknownMethod ? "it runs Praetor 1.0 or Consul" : error.Text,
            }
        );
    }
}
