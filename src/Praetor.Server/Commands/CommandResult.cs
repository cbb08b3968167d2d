using Praetor.Consensus.Driver;
using Praetor.Model.Catalog;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Every answer that <see cref="ServerStateMachine"/> can give to an entry. <see cref="Proposals"/> turns it into the
/// reply of a method. The frequent answers are shared instances, so that they allocate nothing.
/// </summary>
internal abstract record CommandResult : ApplyResult
{
    private CommandResult() { }

    /// <summary>The command is applied, or had nothing to change.</summary>
    public static CommandResult Done { get; } = new Applied();

    /// <summary>The condition of a check-and-set or of a lock did not hold.</summary>
    public static CommandResult NotDone { get; } = new ConditionFailed();

    /// <summary>
    /// The entry is a part of a command that still lacks other parts. The last part answers for the whole command.
    /// </summary>
    public static CommandResult Incomplete { get; } = new PartStored();

    /// <summary>Whether the entry's transaction is rolled back.</summary>
    public bool IsRefused => this is Refused or Transaction { Response.Errors.Count: > 0 };

    public static CommandResult Of(WriteOutcome outcome) =>
        outcome.IsRefused ? new Refused(outcome.Refusal)
        : outcome.IsDone ? Done
        : NotDone;

    internal sealed record Applied : CommandResult;

    internal sealed record ConditionFailed : CommandResult;

    internal sealed record PartStored : CommandResult;

    /// <summary>The state does not allow the command; the text is Consul's.</summary>
    internal sealed record Refused(string Text) : CommandResult;

    /// <summary>The results of a transaction's operations, or their errors.</summary>
    internal sealed record Transaction(TxnResponse Response) : CommandResult;

    /// <summary>The state is hashed at the index of this entry.</summary>
    internal sealed record Checkpoint(ulong Index) : CommandResult;

    /// <summary>A number for a certificate that no other certificate has had.</summary>
    internal sealed record Serial(ulong Value) : CommandResult;

    /// <summary>Virtual addresses were assigned by hand, and these services lost one of theirs.</summary>
    internal sealed record AddressesTaken(IReadOnlyList<PeeredServiceName> From) : CommandResult;
}
