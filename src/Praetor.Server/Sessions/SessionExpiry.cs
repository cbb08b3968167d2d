using Microsoft.Extensions.Logging;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Sessions;

/// <summary>
/// The leader task that destroys sessions whose TTL has expired. It reconciles its timers with the stored sessions
/// after every change, so a session expires regardless of how it entered the state store.
/// </summary>
internal sealed partial class SessionExpiry(
    StateStore store,
    Proposals proposals,
    SessionRenewals renewals,
    InvalidationLog invalidations,
    ServerSettings settings,
    LeaderMetrics metrics,
    ILogger<SessionExpiry> logger
)
{
    // Destructions are proposed together, so that they share log syncs. A batch fills an eighth of Raft's inbox.
    // Further sessions stay due, and the next round follows at once.
    private const int BatchMax = 512;

    private readonly SessionTimers _timers = new();
    private object? _matched;

    /// <summary>When a session expires next; null if none does.</summary>
    public TimeSpan? NextDue => _timers.NextDue;

    public void AddTo(LeaderTasks tasks) =>
        // The renewals are taken before the time is read, so that no timer starts before its renewal.
        tasks.AddRounds(term => RoundAsync(renewals.TakeRenewed(), tasks.Now, term), () => NextDue, Stop);

    /// <summary>
    /// Starts the timers of renewed sessions again, and destroys a batch of the sessions that have expired.
    /// </summary>
    public async ValueTask RoundAsync(
        IReadOnlyCollection<string> renewed,
        TimeSpan now,
        CancellationToken cancellationToken
    )
    {
        if (!invalidations.Leads)
        {
            // The first round of a term: everything that earlier leaders committed is applied.
            renewals.EndAllExpiries();
            invalidations.Leads = true;
        }

        MatchTimers(renewed, now);
        await Task.WhenAll(_timers.TakeExpired(now, BatchMax).Select(id => DestroyAsync(id, cancellationToken)));
        metrics.SessionsTimed(_timers.Count);
    }

    /// <summary>Called when the leadership ends. The next leader starts its own timers.</summary>
    public void Stop()
    {
        invalidations.Leads = false;
        _timers.Clear();
        metrics.SessionsTimed(0);
        _matched = null;
    }

    private void MatchTimers(IReadOnlyCollection<string> renewed, TimeSpan now)
    {
        var view = store.View();
        if (!ReferenceEquals(view.SessionsVersion, _matched))
        {
            _timers.Match(WithTtl(view.SessionList(null).Value), now);
            _matched = view.SessionsVersion;
        }

        foreach (var (id, ttl) in WithTtl(renewed.Select(id => view.SessionGet(null, id).Value).OfType<Session>()))
        {
            _timers.Reset(id, ttl, now);
        }
    }

    private static IEnumerable<(string Id, TimeSpan Ttl)> WithTtl(IEnumerable<Session> sessions)
    {
        foreach (var session in sessions)
        {
            if (SessionHandlers.ParseTtl(session) is { } ttl)
            {
                yield return (session.ID, ttl);
            }
        }
    }

    private async Task DestroyAsync(string id, CancellationToken cancellationToken)
    {
        if (!renewals.TryBeginExpiry(id))
        {
            // The session was renewed during this round. The next round restarts its timer.
            return;
        }

        using var measured = metrics.SessionInvalidation();
        var request = new SessionRequest
        {
            Datacenter = settings.Datacenter,
            Op = SessionOp.Destroy,
            Session = new Session { ID = id },
        };
        var result = await proposals.ProposeAsync(MessageType.Session, request, CommandAuthor.None, cancellationToken);

        // After other errors, such as a lost leadership, the next leader may still commit the entry. Renewals must then
        // stay blocked.
        if (result.Error is null or { Code: RpcErrorCode.NoLeader })
        {
            renewals.EndExpiry(id);
        }

        if (result.Error is { } error)
        {
            LogNotDestroyed(logger, id, error.Text);
        }
        else
        {
            invalidations.Invalidated(id, "its TTL expired");
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not destroy an expired session, will retry: session={Session} error={Error}"
    )]
    private static partial void LogNotDestroyed(ILogger logger, string session, string error);
}
