using Praetor.Consensus.Log;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Driver;

public sealed partial class RaftNode
{
    private static readonly ProposeOutcome Backlogged = new(ProposeStatus.Backlogged, default, null);

    /// <summary>Proposes an entry, and waits until it is applied on this server or the proposal fails.</summary>
    /// <param name="command">The payload. It must not be changed afterwards.</param>
    /// <param name="type"><see cref="LogEntryType.Command"/> or <see cref="LogEntryType.Barrier"/>.</param>
    /// <param name="cancellationToken">Ends the wait. The entry may still be applied.</param>
    public ValueTask<ProposeOutcome> ProposeAsync(
        ReadOnlyMemory<byte> command,
        LogEntryType type,
        CancellationToken cancellationToken
    )
    {
        if (type is not (LogEntryType.Command or LogEntryType.Barrier))
        {
            throw new ArgumentOutOfRangeException(nameof(type), type, "Only commands and barriers are proposed.");
        }

        if (type == LogEntryType.Barrier)
        {
            _metrics.BarrierProposed();
        }

        // A new leader needs its barrier, so a barrier never waits for memory.
        var bytes = type == LogEntryType.Barrier ? 0 : LogMemory.EstimateBytes(command);
        var proposal = new PendingProposal(type, command) { ClaimedBytes = bytes };
        var budget = _inbox.Memory.BudgetFor(bytes);
        return bytes == 0 || budget.TryClaim(bytes)
            ? ProposeClaimedAsync(proposal, cancellationToken)
            : ClaimAndProposeAsync(budget, proposal, cancellationToken);
    }

    /// <summary>Proposes the parts of a command, which get their memory together, and returns their outcomes.</summary>
    /// <param name="parts">One log entry each. The state machine gets the extensions with the data.</param>
    /// <param name="cancellationToken">Ends only the wait for memory, so a cancelled command is never applied.</param>
    public async ValueTask<ProposeOutcome[]> ProposeAllAsync(
        IReadOnlyList<(ReadOnlyMemory<byte> Data, ReadOnlyMemory<byte> Extensions)> parts,
        CancellationToken cancellationToken
    )
    {
        var bytes = parts.Sum(static it => LogMemory.EstimateBytes(it.Data));
        if (!await _inbox.Memory.BudgetFor(bytes).ClaimAsync(bytes, cancellationToken))
        {
            return [Backlogged];
        }

        var proposals = parts.Select(
            (part, at) =>
                new PendingProposal(LogEntryType.Command, part.Data)
                {
                    Extensions = part.Extensions,
                    ClaimedBytes = at == parts.Count - 1 ? bytes : 0,
                }
        );
        return await Task.WhenAll(proposals.Select(it => ProposeClaimedAsync(it, CancellationToken.None).AsTask()));
    }

    /// <summary>Completes when everything that was proposed before is applied here.</summary>
    public ValueTask<ProposeOutcome> BarrierAsync(CancellationToken cancellationToken) =>
        ProposeAsync(default, LogEntryType.Barrier, cancellationToken);

    private async ValueTask<ProposeOutcome> ClaimAndProposeAsync(
        EntryBudget budget,
        PendingProposal proposal,
        CancellationToken cancellationToken
    ) =>
        await budget.ClaimAsync(proposal.ClaimedBytes, cancellationToken)
            ? await ProposeClaimedAsync(proposal, cancellationToken)
            : Backlogged;

    // Avoids an async state machine in the usual case, with no tracing and room in the inbox.
    private ValueTask<ProposeOutcome> ProposeClaimedAsync(
        PendingProposal proposal,
        CancellationToken cancellationToken
    ) =>
        Spans.Current is null && _inbox.TryAdd(proposal)
            ? CancellableWait.WaitAsync(proposal.Completion, cancellationToken)
            : ProposeTracedAsync(proposal, cancellationToken);

    private async ValueTask<ProposeOutcome> ProposeTracedAsync(
        PendingProposal proposal,
        CancellationToken cancellationToken
    )
    {
        using var span = Spans.Begin("raft.propose");
        proposal = proposal with { Trace = span is null ? null : new EntryTrace(seams.Time) };
        var outcome = await SubmitAsync(proposal, proposal.Completion, cancellationToken);
        proposal.Trace?.Report();
        return outcome;
    }
}
