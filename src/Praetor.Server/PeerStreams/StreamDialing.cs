using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;
using Praetor.Server.Leadership;
using Praetor.Server.Peerings;
using Praetor.ServerCalls;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// The leader's task that keeps a stream open for each peering that this cluster dials. It tries all addresses in turn,
/// since only the peer's leader takes the stream, and pauses after each such round.
/// </summary>
internal sealed class StreamDialing(StreamParts parts, IPeerDialer dialer, Jitter jitter)
{
    // The first pauses are shorter than an election at the peer.
    private static readonly Backoff Rounds = new(TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(16));

    // Pause between addresses, so that a peer cannot use its address list to make this server scan a network.
    private static readonly TimeSpan BetweenAddresses = TimeSpan.FromMilliseconds(50);

    // A stream that stays open this long resets the backoff.
    private static readonly TimeSpan Lasting = TimeSpan.FromSeconds(5);

    // Guards _dialed: the IDs of the peerings that have a loop.
    private readonly Lock _gate = new();
    private readonly HashSet<string> _dialed = new(StringComparer.Ordinal);

    public void AddTo(LeaderTasks tasks) => tasks.Add("peering-dialer", RunAsync);

    private async Task RunAsync(CancellationToken term)
    {
        var loops = new ChildTasks(parts.Logger);
        var running = loops.RunAsync(term);
        while (!term.IsCancellationRequested)
        {
            using var watch = new WatchSet();
            foreach (var peering in parts.Store.View().Peerings(watch).Value.Where(static it => it.IsDialer))
            {
                if (TryClaim(peering.Id))
                {
                    loops.Begin(ended => KeepDialingAsync(peering.Id, ended));
                }
            }

            await watch.WaitAsync(term);
        }

        try
        {
            await running;
        }
        finally
        {
            lock (_gate)
            {
                _dialed.Clear();
            }
        }
    }

    private bool TryClaim(string peering)
    {
        lock (_gate)
        {
            return _dialed.Add(peering);
        }
    }

    /// <summary>
    /// Checks under the lock, because a restore may bring the peering back at any moment, and a new loop must then
    /// start.
    /// </summary>
    private bool TryReleaseGone(string peering)
    {
        lock (_gate)
        {
            return parts.Store.View().PeeringById(null, peering).Value is null && _dialed.Remove(peering);
        }
    }

    private async Task KeepDialingAsync(string id, CancellationToken term)
    {
        var (pace, failures) = (Importer.NewPace(parts.Time), 0);
        while (!term.IsCancellationRequested && !TryReleaseGone(id))
        {
            var secret = FindSecret(id, watch: null);
            if (secret is not null)
            {
                failures = await TryAddressesAsync(id, pace, term) ? 1 : failures + 1;
            }

            // A new secret ends the pause: an operator has just established the peering again.
            var pause = secret is null ? Timeout.InfiniteTimeSpan : Rounds.After(failures, jitter);
            failures = await SecretChangesAsync(id, secret, pause, term) ? 0 : failures;
        }
    }

    /// <summary>Null unless the peering is to be dialed.</summary>
    private string? FindSecret(string id, WatchSet? watch)
    {
        var view = parts.Store.View();
        var (peering, secret) = (view.PeeringById(watch, id).Value, view.FindPeeringSecrets(watch, id)?.Stream?.Active);
        return peering is { IsActive: true, IsDialer: true } && secret is { Length: > 0 } ? secret : null;
    }

    /// <returns>False if the time is up first. The removal of the peering counts as a change.</returns>
    private async ValueTask<bool> SecretChangesAsync(string id, string? secret, TimeSpan within, CancellationToken term)
    {
        using var late = new ResettableTimeout(within, parts.Time, term);
        while (true)
        {
            using var watch = new WatchSet();
            if (FindSecret(id, watch) != secret || parts.Store.View().PeeringById(null, id).Value is null)
            {
                return true;
            }

            if (!await watch.WaitAsync(late.Token))
            {
                return false;
            }
        }
    }

    /// <summary>One round, which ends with the first stream that opens.</summary>
    /// <returns>Whether that stream stayed open long enough to reset the backoff.</returns>
    private async ValueTask<bool> TryAddressesAsync(string id, TokenBucket pace, CancellationToken term)
    {
        var view = parts.Store.View();
        if (view.PeeringById(null, id).Value is not { } peering || FindSecret(id, watch: null) is not { } secret)
        {
            return false;
        }

        StreamOutcome? failure = null;
        foreach (
            var address in PeerAddresses
                .ToDial(view, null, peering)
                .TakeWhile(_ => FindSecret(id, watch: null) == secret)
        )
        {
            await Task.Delay(failure is null ? TimeSpan.Zero : BetweenAddresses, parts.Time, term);
            var began = parts.Time.GetTimestamp();
            var outcome = await StreamAsync(peering, (address, secret), pace, term);
            if (outcome.WasConnected)
            {
                parts.NoteEnd(peering, outcome, term);
                return parts.Time.GetElapsedTime(began) >= Lasting;
            }

            failure = failure is null || Rank(outcome) > Rank(failure) ? outcome : failure;
        }

        if (failure is not null)
        {
            parts.NoteEnd(peering, failure, term);
        }

        return false;
    }

    /// <summary>
    /// Ranks the failures of a round for display. A rejection by the peer's leader is the most informative, and a
    /// rejection by a follower the least.
    /// </summary>
    private static int Rank(StreamOutcome failure) =>
        failure.Status.Code switch
        {
            CallCode.FailedPrecondition => 0,
            CallCode.Unavailable => 1,
            _ => 2,
        };

    private async ValueTask<StreamOutcome> StreamAsync(
        Peering peering,
        (string Address, string Secret) to,
        TokenBucket pace,
        CancellationToken term
    )
    {
        using var stream = dialer.Open(PeerTarget.FromPeering(peering, to.Address));
        var open = new PeerOpen
        {
            PeerId = peering.PeerId,
            Secret = to.Secret,
            Remote = new()
            {
                Datacenter = parts.Settings.Datacenter,
                Locality = parts.Settings.Locality is { } place
                    ? new() { Region = place.Region, Zone = place.Zone }
                    : null,
            },
        };
        return await new StreamSession(peering, stream, pace, parts, term).RunAsync(open) with { Address = to.Address };
    }
}
