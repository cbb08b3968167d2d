using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;

namespace Praetor.Server.Tests;

internal static class StateMachineTesting
{
    /// <summary>Applies a batch of one entry, so that its writes can be read.</summary>
    public static object? ApplyAlone(this IStateMachine machine, LogEntry entry)
    {
        var answer = machine.Apply(entry);
        machine.BatchApplied(entry.Index);
        return answer;
    }
}
