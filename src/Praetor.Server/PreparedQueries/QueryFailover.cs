using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Coordinates;
using Praetor.Server.Requests;

namespace Praetor.Server.PreparedQueries;

/// <summary>Tries other datacenters and peers in order when a prepared query finds no local instances.</summary>
/// <param name="directory">Knows the datacenters.</param>
/// <param name="forwarding">Calls their servers.</param>
/// <param name="servers">The servers of all datacenters with their coordinates.</param>
/// <param name="settings">Names this datacenter.</param>
/// <param name="time">The clock for the log's rate limit.</param>
/// <param name="logger">Tells which target failed.</param>
internal sealed partial class QueryFailover(
    ServerDirectory directory,
    RequestForwarding forwarding,
    Func<IReadOnlyList<ServerCoordinate>> servers,
    ServerSettings settings,
    TimeProvider time,
    ILogger<QueryFailover> logger
)
{
    // The log is rate-limited, because any client can execute a query, even through DNS. While a datacenter is down,
    // each execution would log a failure.
    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromSeconds(20), burst: 20);

    /// <summary>
    /// Returns the first response with instances, or else the last response. The failover count includes targets that
    /// failed and were skipped.
    /// </summary>
    /// <param name="own">The local result, which is empty.</param>
    /// <param name="query">The query.</param>
    /// <param name="request">What the client asked for.</param>
    /// <param name="token">The token for the other datacenters.</param>
    /// <param name="executeForPeer">Executes a query locally against the data that was imported from a peer.</param>
    /// <param name="cancellationToken">Cancelled when the client disconnects.</param>
    public async ValueTask<PreparedQueryExecuteResponse> RunAsync(
        PreparedQueryExecuteResponse own,
        PreparedQuery query,
        PreparedQueryExecuteRequest request,
        string token,
        Func<PreparedQuery, PreparedQueryExecuteResponse> executeForPeer,
        CancellationToken cancellationToken
    )
    {
        var last = own;
        var count = 0;
        foreach (var target in ListTargets(query.Service.Failover))
        {
            count++;
            if (target.Peer.Length > 0)
            {
                last = executeForPeer(query with { Service = query.Service with { Peer = target.Peer } });
            }
            else if (
                (await RequestAsync(target.Datacenter, query, request, token, cancellationToken)).TryGet(
                    out var response,
                    out var error
                )
            )
            {
                last = response;
            }
            else
            {
                if (_failures.IsDue(out var suppressed))
                {
                    LogFailed(logger, query.Name, query.ID, target.Datacenter, error, suppressed);
                }

                continue;
            }

            if (last.Nodes is { Count: > 0 })
            {
                break;
            }
        }

        return last with
        {
            Failovers = count,
            KnownLeader = own.KnownLeader,
            LastContact = own.LastContact,
            ConsistencyLevel = own.ConsistencyLevel,
        };
    }

    private ValueTask<RpcResult<PreparedQueryExecuteResponse>> RequestAsync(
        string datacenter,
        PreparedQuery query,
        PreparedQueryExecuteRequest request,
        string token,
        CancellationToken cancellationToken
    ) =>
        forwarding.ToDatacenterAsync(
            datacenter,
            PreparedQueryMethods.ExecuteRemote,
            new PreparedQueryExecuteRemoteRequest
            {
                Datacenter = datacenter,
                // The target is the datacenter's own instances, and not its imports from a peer of the same name.
                Query = query with
                {
                    Service = query.Service with { Peer = "" },
                },
                Limit = request.Limit,
                Connect = request.Connect,
                Token = token,
                AllowStale = request.AllowStale,
                RequireConsistent = request.RequireConsistent,
            },
            cancellationToken
        );

    /// <summary>
    /// Returns the failover targets in order, without duplicates, the local datacenter and unknown datacenters.
    /// </summary>
    private IEnumerable<QueryFailoverTarget> ListTargets(QueryFailoverOptions options)
    {
        if (options is { Targets: not { Count: > 0 }, NearestN: 0, Datacenters: not { Count: > 0 } })
        {
            return [];
        }

        var others = DatacenterOrder
            .NearestFirst(directory.Datacenters(), settings, servers())
            .Where(name => name != settings.Datacenter)
            .ToList();
        return options.Targets is { Count: > 0 } targets
            ? targets
                .Where(target => target.Peer.Length > 0 || others.Contains(target.Datacenter))
                .DistinctBy(static target => (target.Peer, target.Peer.Length > 0 ? "" : target.Datacenter))
            : others
                .Take(options.NearestN)
                .Concat((options.Datacenters ?? []).Where(others.Contains))
                .Distinct(StringComparer.Ordinal)
                .Select(static name => new QueryFailoverTarget { Datacenter = name });
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Failed querying for service in datacenter: query={Query} id={Id} datacenter={Datacenter} error={Error} suppressed={Suppressed}"
    )]
    private static partial void LogFailed(
        ILogger logger,
        string query,
        string id,
        string datacenter,
        RpcError error,
        long suppressed
    );
}
