using Praetor.Acl.Authorizer;
using Praetor.Gossip.Pool;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Mesh;

/// <summary>Collects the states of proxies on the leader, because client agents have no port on which they could be asked.</summary>
internal sealed class ProxyReportHandlers(GossipPool lan, TimeProvider time)
{
    private readonly ProxyReports _reports = new(time);

    public void AddTo(MethodTable table)
    {
        table.Add(
            TopologyMethods.ReportProxies,
            AnsweredBy.Leader,
            (report, caller, _) => ValueTask.FromResult(Keep(report, caller.Rights))
        );
        table.Add(
            TopologyMethods.ListProxies,
            AnsweredBy.Leader,
            (request, caller, _) => ValueTask.FromResult(List(request, caller.Rights))
        );
    }

    private RpcResult<EmptyReply> Keep(ProxyReport report, Authorizer rights)
    {
        if (rights.RequireNodeWrite(report.Node) is { } denial)
        {
            return denial;
        }

        if (lan.View.Find(report.Node) is not { } member)
        {
            return RpcError.Invalid("The node is no member of the gossip pool");
        }

        // Only servers configure the proxies of other nodes.
        var isServer = member.Tags.GetValueOrDefault("role") == MemberRoles.Server;
        return _reports.TryReplace(
            report.Node,
            [.. (report.Proxies ?? []).Where(it => isServer || it.Node == report.Node)]
        )
            ? EmptyReply.Empty
            : RpcError.Invalid("The leader has no room for this report of proxies");
    }

    private RpcResult<ReportedProxies> List(ServiceSpecificRequest request, Authorizer rights) =>
        new ReportedProxies
        {
            Proxies =
            [
                .. from report in _reports.All()
                from proxy in report.Proxies
                where request.ServiceName.Length == 0 || proxy.Service == request.ServiceName
                where rights.CanReadProxy(proxy, report.Agent)
                select proxy,
            ],
        };
}
