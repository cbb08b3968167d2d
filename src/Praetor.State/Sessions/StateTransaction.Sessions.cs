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
    /// critical, unless the session itself sets that check to passing.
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

            if (check.Status == HealthStatus.Critical && Schema.FindSessionName(check) != session.Name)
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
        SetSessionChecks(session, HealthStatus.Passing, "The session exists");
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Destroys a session, if it exists. Its locked keys are released or deleted, according to its behavior.
    /// </summary>
    public void SessionDestroy(string id)
    {
        var session = Schema.Sessions.Remove(_store, Keys.Create(id));
        if (session is null)
        {
            return;
        }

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

        FailSessionChecks(session);
    }

    private void EndSessionsOfCheck(string node, string check, string what)
    {
        foreach (var id in CollectIds(Schema.SessionsByCheck.Prefix(_store, Keys.Create(node, check))))
        {
            Invalidate(id, $"check {check} of node {node} {what}");
        }
    }

    private void EndSessionsOfNode(string node)
    {
        foreach (var id in CollectIds(Schema.SessionsByNode.Prefix(_store, Keys.Create(node))))
        {
            Invalidate(id, $"node {node} was deregistered");
        }
    }

    private void Invalidate(string id, string reason)
    {
        SessionDestroy(id);
        (_invalidations ??= []).Add(new Invalidation(id, reason));
    }

    // Copies the IDs, because the table must not change during the enumeration.
    private static List<string> CollectIds(TableCursor<Session> sessions)
    {
        var ids = new List<string>();
        foreach (var session in sessions)
        {
            ids.Add(session.ID);
        }

        return ids;
    }
}
