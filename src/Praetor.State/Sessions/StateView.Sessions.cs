using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    /// <summary>
    /// An object whose identity changes only when a session is created or destroyed. Null if there are no sessions.
    /// </summary>
    public object? SessionsVersion => _view.Tree(Schema.Sessions.Tree).Root;

    /// <summary>One session; null if it does not exist.</summary>
    public Indexed<Session?> SessionGet(WatchSet? watch, string id)
    {
        var key = Keys.Create(id);
        watch?.AddKey(this, Schema.Sessions.Tree, key);
        return new(SessionsIndex(), Schema.Sessions.Find(_view, key));
    }

    /// <summary>The checks of the type <c>session</c> whose status the session sets.</summary>
    /// <remarks>
    /// Any team can choose any name on any node, and a critical check ends the sessions that depend on it. A team's
    /// session therefore sets only the checks of its own services.
    /// </remarks>
    public IReadOnlyList<HealthCheck> ChecksSetBy(Session session) =>
        ToList(Schema.ChecksBySessionName.Prefix(_view, Keys.Create(session.Node, session.Name)))
            .FindAll(check =>
                check.Definition.SessionName == session.Name
                && (
                    session.Teams is not [_, ..] teams || teams.Any(it => new TeamScope(it).Contains(check.ServiceName))
                )
            );

    /// <summary>All sessions, by ID.</summary>
    public Indexed<IReadOnlyList<Session>> SessionList(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Sessions);
        return new(SessionsIndex(), ToList(Schema.Sessions.Prefix(_view, [])));
    }

    /// <summary>The sessions of a node, by ID.</summary>
    public Indexed<IReadOnlyList<Session>> NodeSessions(WatchSet? watch, string node)
    {
        var key = Keys.Create(node);
        watch?.AddPrefix(this, Schema.SessionsByNode.Tree, key);
        return new(SessionsIndex(), ToList(Schema.SessionsByNode.Prefix(_view, key)));
    }

    private ulong SessionsIndex() => IndexTable.Max(_view, IndexTable.Sessions);

    internal static List<T> ToList<T>(TableCursor<T> records)
        where T : class
    {
        var list = new List<T>();
        foreach (var record in records)
        {
            list.Add(record);
        }

        return list;
    }
}
