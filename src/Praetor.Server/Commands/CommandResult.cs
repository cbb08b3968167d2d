using Praetor.Consensus.Driver;
using Praetor.Model.Catalog;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// The result of applying a log entry in <see cref="ServerStateMachine"/>. <see cref="Proposals"/> converts it to an
/// RPC reply. Frequent results are shared instances, to avoid allocations.
/// </summary>
internal abstract record CommandResult : ApplyResult
{
    private CommandResult() { }

    /// <summary>The command is applied, or had nothing to change.</summary>
    public static CommandResult Done { get; } = new Applied();

    /// <summary>The condition of a check-and-set or of a lock did not hold.</summary>
    public static CommandResult NotDone { get; } = new ConditionFailed();

    /// <summary>
    /// The entry is a chunk of an incomplete command. The last chunk returns the result of the whole command.
    /// </summary>
    public static CommandResult Incomplete { get; } = new PartStored();

    /// <summary>Whether the entry's transaction is rolled back.</summary>
    public bool IsRejected => this is Rejected or Transaction { Response.Errors.Count: > 0 };

    public static CommandResult Create(WriteOutcome outcome) =>
        outcome.IsRejected ? new Rejected(outcome.Rejection)
        : outcome.IsDone ? Done
        : NotDone;

    internal sealed record Applied : CommandResult;

    internal sealed record ConditionFailed : CommandResult;

    internal sealed record PartStored : CommandResult;

    /// <summary>The command is invalid in the current state. The error text matches Consul's.</summary>
    internal sealed record Rejected(string Text) : CommandResult;

    /// <summary>The results of a transaction's operations, or their errors.</summary>
    internal sealed record Transaction(TxnResponse Response) : CommandResult;

    /// <summary>The state is hashed at the index of this entry.</summary>
    internal sealed record Checkpoint(ulong Index) : CommandResult;

    /// <summary>A unique number for a certificate.</summary>
    internal sealed record Serial(ulong Value) : CommandResult;

    /// <summary>Virtual IPs were assigned manually, and were taken from these services.</summary>
    internal sealed record AddressesTaken(IReadOnlyList<PeeredServiceName> From) : CommandResult;
}
