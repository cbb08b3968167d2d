using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.State.Tables;

namespace Praetor.State;

// Checks of the type "session", which pass while their node has a session with a given name.
public sealed partial class StateTransaction
{
    // Not null while FailSessionChecks is running.
    private Queue<Session>? _endedSessions;

    /// <summary>Sets the checks of a destroyed session to critical, unless another session has the same name.</summary>
    /// <remarks>
    /// A critical check invalidates further sessions, which can have such checks too. Clients choose the length of that
    /// chain, so this method uses a queue instead of recursion.
    /// </remarks>
    private void FailSessionChecks(Session ended)
    {
        if (View.ChecksSetBy(ended).Count == 0)
        {
            return;
        }

        if (_endedSessions is not null)
        {
            _endedSessions.Enqueue(ended);
            return;
        }

        _endedSessions = new Queue<Session>([ended]);
        while (_endedSessions.TryDequeue(out var session))
        {
            if (!HasSessionNamedLike(session))
            {
                SetSessionChecks(session, HealthStatus.Critical, "The session was destroyed or invalidated");
            }
        }

        _endedSessions = null;
    }

    private bool HasSessionNamedLike(Session ended)
    {
        foreach (var session in Schema.SessionsByNode.Prefix(_store, Keys.Create(ended.Node)))
        {
            if (session.Name == ended.Name)
            {
                return true;
            }
        }

        return false;
    }

    private void SetSessionChecks(Session session, string status, string output)
    {
        foreach (var check in View.ChecksSetBy(session))
        {
            // The write cannot be rejected, because the check is already stored.
            _ = EnsureCheck(check with { Status = status, Output = output });
        }
    }
}
