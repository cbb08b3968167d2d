using Praetor.Acl.Authorizer;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary>Collects the problems of agents on the leader, so that every agent can show them.</summary>
internal sealed class ProblemReportHandlers(GossipPool lan, TimeProvider time)
{
    // The limit for each kind of problem, which keeps a reply to about a megabyte. A finding names only a few nodes
    // anyway.
    private const int ListedMax = 500;

    // A report expires after three intervals, which tolerates two lost reports. It must expire soon, because an agent
    // that restarts without problems sends no new report.
    private readonly AgentReports<AgentProblem> _reports = new(
        time,
        static it => it.Size(),
        () => 3 * ProblemReport.IntervalFor(lan.View.Members.Length)
    );

    public void AddTo(MethodTable table)
    {
        table.Add(
            FindingMethods.ReportProblems,
            ServedBy.Leader,
            (report, caller, _) => ValueTask.FromResult(Keep(report, caller.Permissions))
        );
        table.Add(
            FindingMethods.CheckDnsToken,
            ServedBy.Leader,
            static (_, caller, _) => ValueTask.FromResult(RpcResult.Success(caller.Permissions.MissingForDns()))
        );
    }

    public List<AgentProblem> For(Authorizer permissions) =>
        [
            .. _reports
                .All()
                .Where(it => lan.View.Find(it.Agent)?.Status == MemberStatus.Alive)
                .SelectMany(static it => it.Items)
                .Where(permissions.CanReadProblem)
                .GroupBy(static it => it.Kind is AgentProblem.Rejected or AgentProblem.NotSigned ? it.Kind : "")
                .SelectMany(static it => it.Take(ListedMax)),
        ];

    private RpcResult<EmptyReply> Keep(ProblemReport report, Authorizer permissions)
    {
        if (permissions.RequireNodeWrite(report.Node) is { } denial)
        {
            return denial;
        }

        if (lan.View.Find(report.Node) is null)
        {
            return RpcError.Invalid("The node is not a member of the gossip pool");
        }

        var problems = (report.Problems ?? [])
            .Take(ProblemReport.ProblemsMax)
            .Where(static it => it.Size() <= 4 * AgentProblem.ReasonLengthMax)
            .Select(it => it with { Node = report.Node });
        return _reports.TryReplace(report.Node, [.. problems])
            ? EmptyReply.Empty
            : new RpcError(RpcErrorCode.NotReady, "The leader has no room for this report of problems");
    }
}
