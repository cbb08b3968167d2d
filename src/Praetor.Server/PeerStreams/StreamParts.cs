using Google.Protobuf;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Signing;
using Praetor.Model.Operations;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.PeerStreams;

/// <summary>The server components that dialing and accepting peering streams use.</summary>
internal sealed record StreamParts
{
    public required StateStore Store { get; init; }

    public required Proposals Proposals { get; init; }

    public required StreamStatuses Statuses { get; init; }

    public required ServerSettings Settings { get; init; }

    public required VersionLimits Versions { get; init; }

    /// <summary>Reads the roots that a peer sends.</summary>
    public required ICertificateIssuer Certificates { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger Logger { get; init; }

    /// <summary>Proposes a change to a peering, and waits for the result even if the stream closes meanwhile.</summary>
    public async ValueTask<RpcError?> WriteAsync(MessageType type, IMessage request) =>
        (await Proposals.ProposeMessageAsync(type, request, CancellationToken.None)).Error;

    /// <summary>
    /// Updates the status of a peering's stream. Does nothing after the term has ended, because a follower reports only
    /// the stored state.
    /// </summary>
    /// <param name="peering">The peering to update.</param>
    /// <param name="change">Gets the status and the time.</param>
    /// <param name="term">The leader's term in which the stream began.</param>
    public void Note(
        Peering peering,
        Func<PeerStreamStatus, DateTimeOffset, PeerStreamStatus> change,
        CancellationToken term
    )
    {
        var now = Time.GetUtcNow();
        Statuses.Change(peering.Id, status => term.IsCancellationRequested ? null : change(status, now));
    }

    /// <summary>Shows and logs that a stream has ended, or could not be opened.</summary>
    /// <param name="peering">The stream's peering.</param>
    /// <param name="outcome">Why the stream has ended.</param>
    /// <param name="term">The leader's term in which the stream began.</param>
    public void NoteEnd(Peering peering, StreamOutcome outcome, CancellationToken term)
    {
        Note(
            peering,
            (status, now) =>
                outcome.IsError ? status.Ended(outcome.Reason, outcome.IsFailing, now) : PeerStreamStatus.None,
            term
        );
        var level = outcome.IsError && !term.IsCancellationRequested ? LogLevel.Warning : LogLevel.Information;
        Logger.LogEnded(level, peering.Name, outcome.Reason);
    }
}
