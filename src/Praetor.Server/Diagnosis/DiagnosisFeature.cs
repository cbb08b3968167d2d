namespace Praetor.Server.Diagnosis;

/// <summary>Adds the methods that report this server's health, load and readers.</summary>
internal static class DiagnosisFeature
{
    public static void AddTo(ServerCore core)
    {
        new AgentReportHandler(core.Store, core.Quota, core.Raft, core.Settings, core.Seams).AddTo(core.Methods);
        LoadHandler.AddTo(core.Methods, core.Seams.ReadLoad);
        new ReadersHandler(core.Seams.Reads, core.Settings).AddTo(core.Methods);
    }
}
