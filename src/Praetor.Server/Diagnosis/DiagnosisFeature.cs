using Praetor.Server.Backups;
using Praetor.Server.Mesh;

namespace Praetor.Server.Diagnosis;

/// <summary>Adds the methods for findings, and those that report this server's health, load and readers.</summary>
internal static class DiagnosisFeature
{
    public static void AddTo(ServerCore core, ProxyReportHandlers proxies, LeaderBackups backups)
    {
        var problems = new ProblemReportHandlers(core.Seams.Lan, core.Time);
        problems.AddTo(core.Methods);
        new FindingHandlers(
            core.Store,
            core.Journal,
            proxies,
            problems,
            new ReplicationFindings(core.Metrics, core.Settings, core.Time),
            core.Raft,
            core.Directory,
            core.LostDisk,
            core.Proposals,
            core.Seams.ValidateRendering,
            core.Settings,
            core.Time
        ).AddTo(core.Methods);
        new AgentReportHandler(core.Store, core.Quota, core.Raft, backups, core.Settings, core.Seams).AddTo(
            core.Methods
        );
        LoadHandler.AddTo(core.Methods, core.Seams.ReadLoad);
        ClientsHandler.AddTo(core.Methods, core.Seams.ReadClients);
        new DialBackHandler(core.Store, core.Seams).AddTo(core.Methods);
        new ReadersHandler(core.Seams.Reads, core.Settings).AddTo(core.Methods);
    }
}
