using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Sessions;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>A longer lock delay is reduced to this maximum.</summary>
    private static readonly GoDuration LockDelayMax = GoDuration.FromSeconds(60);

    /// <summary>
    /// Creates a session with the ID and fields from the log entry. Its node and checks must exist. No check may be
    /// critical, except for a check of the type <c>session</c>, whichever name that check follows.
    /// </summary>
    public WriteOutcome SessionCreate(Session session)
    {
        if (session.ID.Length == 0)
        {
            return WriteOutcome.Rejected("Missing session ID");
        }

        if (session.Behavior is not ("" or SessionBehavior.Release or SessionBehavior.Delete))
        {
            return WriteOutcome.Rejected($"Invalid session behavior: {session.Behavior}");
        }

        if (Schema.Nodes.Find(_store, Keys.Create("", session.Node)) is null)
        {
            return WriteOutcome.Rejected(MissingNode);
        }

        foreach (var id in SessionChecks.List(session))
        {
            var check = Schema.Checks.Find(_store, Keys.Create("", session.Node, id));
            if (check is null)
            {
                return WriteOutcome.Rejected($"Missing check '{id}' registration");
            }

            if (check.Status == HealthStatus.Critical && Schema.FindSessionName(check) is null)
            {
                return WriteOutcome.Rejected($"Check '{id}' is in {HealthStatus.Critical} state");
            }
        }

        Schema.Sessions.Put(
            _store,
            session with
            {
                Behavior = session.Behavior.Length == 0 ? SessionBehavior.Release : session.Behavior,
                CreateIndex = Index,
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.Sessions, Index);
        PassSessionChecks(session);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Destroys a session, if it exists. Its locked keys are released or deleted, according to its behavior.
    /// </summary>
    public void SessionDestroy(string id)
    {
        if (Schema.Sessions.Find(_store, Keys.Create(id)) is { } session)
        {
            RemoveSession(session);
            FailSessionChecks(session);
        }
    }

    private void RemoveSession(Session session)
    {
        Schema.Sessions.Remove(_store, Keys.Create(session.ID));
        IndexTable.Set(_store, IndexTable.Sessions, Index);
        DeletePreparedQueriesOfSession(session.ID);
        var held = new List<DirEntry>();
        foreach (var entry in Schema.KvBySession.Prefix(_store, Keys.Create(session.ID)))
        {
            held.Add(entry);
        }

        var delay = session.LockDelay < LockDelayMax ? session.LockDelay : LockDelayMax;
        foreach (var entry in held)
        {
            if (session.Behavior == SessionBehavior.Delete)
            {
                KvDelete(entry.Key);
            }
            else
            {
                KvSet(entry with { Session = "" }, takesSession: true);
            }

            if (delay > GoDuration.Zero)
            {
                _lockDelays.Add(new LockDelay(entry.Key, delay));
            }
        }
    }

    private void EndSessionsOfCheck(string node, string check, string what)
    {
        while (InvalidateFirstOfCheck(node, check, what) is { } session)
        {
            FailSessionChecks(session);
        }
    }

    private Session? InvalidateFirstOfCheck(string node, string check, string what)
    {
        var sessions = Schema.SessionsByCheck.Prefix(_store, Keys.Create(node, check));
        return sessions.MoveNext() ? Invalidate(sessions.Current, $"check {check} of node {node} {what}") : null;
    }

    private void EndSessionsOfNode(string node)
    {
        // The node's checks are already deleted, so the end of these sessions changes no check.
        foreach (var session in StateView.ToList(Schema.SessionsByNode.Prefix(_store, Keys.Create(node))))
        {
            Invalidate(session, $"node {node} was deregistered");
        }
    }

    /// <summary>Removes a session and returns it. The caller must update the session checks.</summary>
    private Session Invalidate(Session session, string reason)
    {
        RemoveSession(session);
        (_invalidations ??= []).Add(new Invalidation(session.ID, reason));
        return session;
    }
}
