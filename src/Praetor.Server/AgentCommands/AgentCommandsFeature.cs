using Praetor.Server.Journal;

namespace Praetor.Server.AgentCommands;

/// <summary>Adds the methods that pass commands to agents.</summary>
internal static class AgentCommandsFeature
{
    public static void AddTo(ServerCore core, JournalNotes journal) =>
        new AgentCommandHandlers(core.Seams.Lan, core.Store, journal, core.Seams.Ids, core.Time).AddTo(core.Methods);
}
