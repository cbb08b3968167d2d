using Microsoft.Extensions.Logging;
using Praetor.Model.Diagnosis;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Sends this agent's problems to the leader at intervals, and logs when DNS stops working. An agent without
/// problems sends nothing.
/// </summary>
public sealed partial class ProblemReporter(LocalAgent agent, ILogger<ProblemReporter> logger)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        var (hadProblems, loggedKind) = (false, "");
        while (true)
        {
            await Task.Delay(ProblemReport.IntervalFor(agent.Pools.Lan.View.Members.Length), agent.Time, stopping);
            await CutOffAgents.AnnounceAsync(agent, stopping);
            var problems = await OwnProblems.CollectAsync(agent, stopping);
            var dns = problems.Find(static it => it.Kind != AgentProblem.Rejected);
            if (dns is not null && dns.Kind != loggedKind)
            {
                var finding = ProblemFindings.DescribeDns([dns]);
                LogDnsCannotResolve(logger, finding.Detail, finding.Remedy);
            }

            loggedKind = dns?.Kind ?? "";
            if (agent.Leaves.Failures.FindProblem() is { } notSigned)
            {
                problems.Insert(0, notSigned);
            }

            if ((problems.Count > 0 || hadProblems) && !agent.Pools.HasConsulServer)
            {
                await SendAsync(problems, stopping);
            }

            hadProblems = problems.Count > 0;
        }
    }

    private async ValueTask SendAsync(List<AgentProblem> problems, CancellationToken stopping)
    {
        var report = new ProblemReport
        {
            Datacenter = agent.Config.Node.Datacenter,
            Node = agent.Config.Node.Name,
            Token = agent.OwnToken,
            Problems = problems,
        };

        // The log already has each problem, and the next interval repeats the report.
        if ((await agent.Server.CallAsync(FindingMethods.ReportProblems, report, stopping)).Error is { } error)
        {
            LogNotReported(logger, error.Text);
        }
    }

    [LoggerMessage(LogLevel.Warning, "DNS cannot resolve services. {Cause}. {Remedy}")]
    private static partial void LogDnsCannotResolve(ILogger logger, string cause, string remedy);

    [LoggerMessage(LogLevel.Debug, "Could not report this agent's problems to the leader, will retry: error={Error}")]
    private static partial void LogNotReported(ILogger logger, string error);
}
