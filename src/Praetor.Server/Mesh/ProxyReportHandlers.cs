using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Gossip.Pool;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.Diagnosis;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Mesh;

/// <summary>
/// Collects the states and the traffic of proxies on the leader, because client agents have no port on which they could
/// be asked.
/// </summary>
internal sealed class ProxyReportHandlers(
    GossipPool lan,
    StateStore store,
    RaftNode raft,
    long memoryBytes,
    TimeProvider time
)
{
    // A proxy reports every 5 seconds, and its agent looks for changes every 2 seconds. One second is for the network.
    private const double ReportDelaySeconds = 8;

    private readonly AgentReports<ProxyStatus> _reports = NewReports(time);

    // A separate store, so that traffic reports cannot crowd out the proxies' states.
    private volatile CallTotals _traffic = new(memoryBytes, time);

    public void AddTo(MethodTable table, LeaderTasks tasks)
    {
        tasks.Add("call-totals", ResetTotalsAsync);
        table.Add(
            TopologyMethods.ReportProxies,
            ServedBy.Leader,
            (report, caller, _) => ValueTask.FromResult(Keep(report, caller.Permissions))
        );
        table.Add(
            TopologyMethods.ListProxies,
            ServedBy.Leader,
            (request, caller, _) => ValueTask.FromResult(List(request, caller.Permissions))
        );
        table.Add(
            TopologyMethods.ListTraffic,
            ServedBy.Leader,
            (_, caller, _) => ValueTask.FromResult(ListTraffic(caller.Permissions))
        );
        table.Add(
            TopologyMethods.ListCallTotals,
            ServedBy.Leader,
            (_, caller, _) => ValueTask.FromResult(RpcResult.Success(_traffic.List(caller.Permissions)))
        );
        table.Add(
            TopologyMethods.ServiceTraffic,
            ServedBy.Leader,
            (request, caller, _) => ValueTask.FromResult(ReadHistory(request, caller.Permissions))
        );
    }

    /// <summary>Frees the history of the traffic under memory pressure. From any thread.</summary>
    public void DropHistory() => _traffic.History.Drop();

    public IEnumerable<ProxyStatus> AllProxies => _reports.All().SelectMany(static it => it.Items);

    public IEnumerable<ProxyStatus> ProxiesFor(Authorizer permissions) =>
        from report in _reports.All()
        from proxy in report.Items
        where permissions.CanReadProxy(proxy, report.Agent)
        select proxy;

    public List<EdgeTraffic> TrafficFor(Authorizer permissions) =>
        TrafficSums.SumByEdge(_traffic.Proxies, permissions, time.GetUtcNow());

    // A report is kept for 2.5 intervals, which tolerates one lost report.
    internal static AgentReports<ProxyStatus> NewReports(TimeProvider time) =>
        new(time, static it => it.Size(), static () => 2.5 * ProxyReport.RepeatInterval);

    /// <summary>
    /// The totals start again before and after each term. If a server resumed the totals of its earlier term,
    /// Prometheus would see them jump from the totals of the leader in between.
    /// </summary>
    private async Task ResetTotalsAsync(CancellationToken term)
    {
        _traffic = new(memoryBytes, time);
        try
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, time, term);
        }
        finally
        {
            _traffic = new(memoryBytes, time);
        }
    }

    private RpcResult<EmptyReply> Keep(ProxyReport report, Authorizer permissions)
    {
        if (permissions.RequireNodeWrite(report.Node) is { } denial)
        {
            return denial;
        }

        if (lan.View.Find(report.Node) is null)
        {
            return RpcError.Invalid("The node is not a member of the gossip pool");
        }

        // Only servers may report the proxies of other nodes. Check the Raft voters, because any member can claim to be
        // a server in gossip.
        var view = store.View();
        var id = view.FindNodeByName(report.Node, peer: "")?.ID;
        var isServer = raft.View.Configuration.Servers.Any(it => it.Id.Value == id && it.Suffrage == Suffrage.Voter);
        var proxies = (report.Proxies ?? []).Where(it => isServer || it.Node == report.Node).ToList();
        var hasTrafficRoom = _traffic.TryAdd(
            report.Node,
            [.. proxies.Select(it => FilterTraffic(it, view)).Where(static it => it.Traffic?.Count > 0)]
        );
        return _reports.TryReplace(report.Node, proxies.ConvertAll(static it => it.WithoutTraffic())) && hasTrafficRoom
            ? EmptyReply.Empty
            : new RpcError(RpcErrorCode.NotReady, "The leader has no room for this report of proxies");
    }

    private static ProxyStatus FilterTraffic(ProxyStatus proxy, StateView view)
    {
        if (proxy.Traffic is null)
        {
            return proxy;
        }

        var gateway = view.ConfigEntry(null, ConfigEntryKinds.TerminatingGateway, proxy.Service).Value;
        return proxy with
        {
            Traffic = TrafficSums.Filter(
                proxy,
                view.FindService(proxy.Node, proxy.ID, peer: ""),
                service => gateway is not null && view.IsLinked(gateway, service)
            ),
        };
    }

    private RpcResult<ReportedProxies> List(ServiceSpecificRequest request, Authorizer permissions) =>
        new ReportedProxies
        {
            Proxies =
            [
                .. ProxiesFor(permissions)
                    .Where(it => request.ServiceName.Length == 0 || it.Service == request.ServiceName),
            ],
        };

    private RpcResult<ServiceTraffic> ReadHistory(ServiceTrafficRequest request, Authorizer permissions)
    {
        var denial =
            permissions.Require(AclResource.Service, AclAccess.Read, request.Service)
            ?? permissions.Require(AclResource.Intention, AclAccess.Read, request.Service);
        if (denial is not null)
        {
            return denial;
        }

        var postponed = Math.Min(
            lan.View.Members.Length / ProxyReport.TrafficReportsPerSecond,
            ProxyReport.RepeatInterval.TotalSeconds
        );
        var programs =
            from report in _reports.All()
            from proxy in report.Items
            where NameCase.Same(proxy.Service, request.Service) && proxy.Build.Length > 0
            where permissions.CanReadProxy(proxy, report.Agent)
            select proxy.Build.Split(' ')[0];
        return _traffic.History.Read(request, permissions, TimeSpan.FromSeconds(ReportDelaySeconds + postponed)) with
        {
            ProxyPrograms = [.. programs.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)],
        };
    }

    /// <summary>Lists only the calls that were routed from one service to another.</summary>
    private RpcResult<ReportedTraffic> ListTraffic(Authorizer permissions) =>
        new ReportedTraffic
        {
            Edges = TrafficFor(permissions).FindAll(static it => it is { Unrouted: "", Destination.Length: > 0 }),
        };
}
