namespace Praetor.Consensus.Core;

/// <summary>What the core knows of <see cref="Driver.IStateMachine.ReplayFloor"/>.</summary>
/// <param name="Applied">The last entry that the state machine has applied. A later entry may raise the floor.</param>
/// <param name="Floor">The last entry that followers may receive only as part of a snapshot.</param>
internal readonly record struct ReplayLimit(LogIndex Applied, LogIndex Floor)
{
    public static ReplayLimit None => new(new LogIndex(ulong.MaxValue), Floor: default);
}
