using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Gossip.Pool;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.Diagnosis;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Mesh;

/// <summary>
/// Collects the states and the traffic of proxies on the leader, because client agents have no port on which they could
/// be asked.
/// </summary>
internal sealed class ProxyReportHandlers(GossipPool lan, StateStore store, RaftNode raft, TimeProvider time)
{
    private readonly AgentReports<ProxyStatus> _reports = NewReports(time);

    // A separate store, so that traffic reports cannot crowd out the proxies' states.
    private readonly AgentReports<ProxyStatus> _traffic = NewReports(time);

    public void AddTo(MethodTable table)
    {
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
    }

    public IEnumerable<ProxyStatus> ProxiesFor(Authorizer permissions) =>
        from report in _reports.All()
        from proxy in report.Items
        where permissions.CanReadProxy(proxy, report.Agent)
        select proxy;

    public List<EdgeTraffic> TrafficFor(Authorizer permissions) =>
        TrafficSums.Of(_traffic.All().SelectMany(static it => it.Items), permissions, time.GetUtcNow());

    // A report is kept for 2.5 intervals, which tolerates one lost report.
    internal static AgentReports<ProxyStatus> NewReports(TimeProvider time) =>
        new(time, static it => it.Size(), static () => 2.5 * ProxyReport.RepeatInterval);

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
        var hasTrafficRoom = _traffic.TryReplace(
            report.Node,
            proxies.FindAll(it =>
                it.Traffic is not null && TrafficSums.MayReport(it, view.FindService(it.Node, it.ID, peer: ""))
            )
        );
        return _reports.TryReplace(report.Node, proxies.ConvertAll(static it => it.WithoutTraffic())) && hasTrafficRoom
            ? EmptyReply.Empty
            : new RpcError(RpcErrorCode.NotReady, "The leader has no room for this report of proxies");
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

    private RpcResult<ReportedTraffic> ListTraffic(Authorizer permissions) =>
        new ReportedTraffic { Edges = TrafficFor(permissions) };
}
