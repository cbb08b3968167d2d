using Praetor.Consensus.Log;
using Praetor.Server.Commands;

namespace Praetor.Server.Tests;

internal static class StateMachineTesting
{
    /// <summary>Applies a batch of one entry, so that its writes can be read.</summary>
    public static CommandResult ApplyAlone(this ServerStateMachine machine, LogEntry entry)
    {
        var response = machine.Apply(entry);
        machine.BatchApplied(entry.Index);
        return response;
    }
}
