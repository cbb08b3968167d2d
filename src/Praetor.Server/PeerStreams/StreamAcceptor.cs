using System.Runtime.InteropServices;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Accepts peering streams on the leader, at most one for each peering. The error texts are Consul's.
/// </summary>
internal sealed class StreamAcceptor(StreamParts parts) : IPeerAcceptor
{
    // A dialer may reconnect before this side notices that the old stream has closed. The new stream then waits for up
    // to three seconds.
    private const int PollsMax = 60;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    private static readonly CallStatus Follower = new(
        CallCode.FailedPrecondition,
        "cannot establish a peering stream on a follower node"
    );

    private readonly RateLimitedLog _rejections = new(parts.Time, TimeSpan.FromMinutes(1), burst: 10);

    // Guards the fields below. There is at most one slot for each peering of the state.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Slot> _slots = new(StringComparer.Ordinal);
    private CancellationToken _term = new(canceled: true);

    public void AddTo(LeaderTasks tasks) => tasks.Add("peering-acceptor", RunAsync);

    public async Task<CallStatus> ServeAsync(IPeerCall stream, CancellationToken cancellationToken)
    {
        CancellationToken term;
        lock (_gate)
        {
            term = _term;
        }

        if (term.IsCancellationRequested)
        {
            return parts.Settings.IsPeeringEnabled
                ? Follower
                : Follower with
                {
                    Text = "peering must be enabled to use this endpoint",
                };
        }

        return await stream.ReadAsync(cancellationToken) switch
        {
            PeerStreamEnd end => StreamOutcome.FromPeer(end.Status).Status,
            PeerOpen { PeerId: "" } => Invalid("initial subscription request must specify a PeerID"),
            PeerOpen open when parts.Store.View().PeeringById(null, open.PeerId).Value is { } peering =>
                await OpenAsync(peering, open, stream, term),
            PeerOpen open => Invalid(
                $"initial subscription for unknown PeerID: {StreamOutcome.Printable(open.PeerId)}"
            ),
            _ => Invalid("first message when initiating a peering must be: Open"),
        };
    }

    /// <summary>Records the current term, and removes the slots of deleted peerings.</summary>
    private async Task RunAsync(CancellationToken term)
    {
        try
        {
            while (!term.IsCancellationRequested)
            {
                using var watch = new WatchSet();
                Keep(
                    parts
                        .Store.View()
                        .Peerings(watch)
                        .Value.Select(static it => it.Id)
                        .ToHashSet(StringComparer.Ordinal),
                    term
                );
                await watch.WaitAsync(term);
            }
        }
        finally
        {
            Keep([], term);
        }
    }

    private void Keep(HashSet<string> peerings, CancellationToken term)
    {
        parts.Statuses.Keep(peerings);
        lock (_gate)
        {
            _term = term;
            foreach (var gone in _slots.Keys.Where(id => !peerings.Contains(id)).ToList())
            {
                _slots.Remove(gone);
            }
        }
    }

    private async Task<CallStatus> OpenAsync(Peering peering, PeerOpen open, IPeerCall stream, CancellationToken term)
    {
        if (peering.State == PeeringState.Deleting)
        {
            await stream.SendAsync(new PeerTerminated(), CancellationToken.None);
        }

        var secrets = parts.Store.View().FindPeeringSecrets(null, peering.Id)?.Stream;
        if (GetRejection(peering, secrets, open) is { } rejection)
        {
            NoteRejection(peering, rejection, term);
            return rejection;
        }

        var isNewSecret = SecretText.Matches(open.Secret, secrets?.Pending);
        if (isNewSecret && await PromoteAsync(peering, open) is { } failed)
        {
            return new(CallCode.Unavailable, $"failed to persist peering secret: {failed}");
        }

        var slot = GetOrAddSlot(peering.Id);
        var session = new StreamSession(peering, stream, slot.Pace, parts, term);
        if (!await TryEnterAsync(slot, session, isNewSecret))
        {
            var id = GoQuote.Quote(peering.Id);
            return new(
                CallCode.Unknown,
                $"failed to register stream: there is an active stream for the given PeerID {id}"
            );
        }

        var outcome = await session.RunAsync(open: null);
        parts.NoteEnd(peering, outcome, term);
        Volatile.Write(ref slot.Session, null);
        return outcome.Status;
    }

    private static CallStatus? GetRejection(Peering peering, StreamSecrets? secrets, PeerOpen open)
    {
        if (!peering.IsActive)
        {
            return new(CallCode.Aborted, $"peering is marked as deleted: {peering.Id}");
        }

        if (secrets is null)
        {
            return new(CallCode.Internal, "unable to authorize connection, peering must be re-established");
        }

        if (!SecretText.Matches(open.Secret, secrets.Active) && !SecretText.Matches(open.Secret, secrets.Pending))
        {
            return new(CallCode.PermissionDenied, "invalid peering stream secret");
        }

        if (peering.IsDialer)
        {
            return Invalid("expected PeerID to be empty; the wrong end of peering is being dialed");
        }

        return null;
    }

    /// <summary>
    /// Records the reason but does not mark the peering as failing, because anyone who knows the ID can cause a
    /// rejection.
    /// </summary>
    private void NoteRejection(Peering peering, CallStatus rejection, CancellationToken term)
    {
        var reason = $"a dialing cluster was rejected: {rejection.Text}";
        parts.Note(
            peering,
            (status, now) =>
                status.IsConnected || !peering.IsActive ? status : status.Ended(reason, isError: false, now),
            term
        );
        if (_rejections.IsDue(out _))
        {
            parts.Logger.LogDialerRejected(peering.Name, rejection.Text);
        }
    }

    /// <returns>The error text, or null if the secret was promoted.</returns>
    private async ValueTask<string?> PromoteAsync(Peering peering, PeerOpen open)
    {
        var request = new PeeringWriteRequest
        {
            Peering = new Peering(peering)
            {
                State = PeeringState.Undefined,
                Remote = open.Remote?.CalculateSize() <= PeerLimits.RemoteBytesMax ? open.Remote : null,
            },
            SecretsRequest = new()
            {
                PeerId = peering.Id,
                PromotePending = new() { ActiveStreamSecret = open.Secret },
            },
        };
        return (await parts.WriteAsync(MessageType.PeeringWrite, request))?.Text;
    }

    private Slot GetOrAddSlot(string peering)
    {
        lock (_gate)
        {
            return CollectionsMarshal.GetValueRefOrAddDefault(_slots, peering, out _) ??= new Slot(
                Importer.NewPace(parts.Time)
            );
        }
    }

    /// <summary>
    /// Registers the session. It replaces an existing stream if the secret is new or if that stream has missed a
    /// heartbeat.
    /// </summary>
    private async ValueTask<bool> TryEnterAsync(Slot slot, StreamSession session, bool isNewSecret)
    {
        for (var polls = 0; Interlocked.CompareExchange(ref slot.Session, session, null) is { } present; polls++)
        {
            if (polls == PollsMax)
            {
                return false;
            }

            if (isNewSecret || present.IsSilent)
            {
                present.End(StreamOutcome.Create(CallCode.Aborted, "the dialing cluster has opened another stream"));
            }

            await Task.Delay(LookInterval, parts.Time, CancellationToken.None);
        }

        return true;
    }

    private static CallStatus Invalid(string text) => new(CallCode.InvalidArgument, text);

    private sealed class Slot(TokenBucket pace)
    {
        /// <summary>Null while the peering has no stream. Changed by atomic operations.</summary>
        public StreamSession? Session;

        public TokenBucket Pace => pace;
    }
}
