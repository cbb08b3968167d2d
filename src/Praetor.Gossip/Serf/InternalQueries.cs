using System.Text;
using Praetor.Gossip.Encryption;

namespace Praetor.Gossip.Serf;

/// <summary>The queries that Serf itself handles: ping, name conflicts, and operations on keys.</summary>
internal sealed class InternalQueries(SerfCore core, Keyring? keyring)
{
    private const string Prefix = "_serf_";
    private const string Ping = Prefix + "ping";

    /// <summary>Asks what address a name has, with the name as payload.</summary>
    public const string Conflict = Prefix + "conflict";

    /// <summary>
    /// The payload of this query and of the other key queries is a <see cref="SerfMessage.KeyRequest"/>.
    /// </summary>
    public const string InstallKey = Prefix + "install-key";

    public const string UseKey = Prefix + "use-key";

    public const string RemoveKey = Prefix + "remove-key";

    public const string ListKeys = Prefix + "list-keys";

    /// <summary>Handles an internal query. Returns false if the query is for the application.</summary>
    public bool TryRespond(QueryTicket ticket, byte[]? payload)
    {
        if (!ticket.Name.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return false;
        }

        switch (ticket.Name)
        {
            case Ping:
                // A ping needs no response other than the ack, which was already sent if requested.
                break;
            case Conflict:
                RespondToConflict(ticket, Encoding.UTF8.GetString(payload ?? []));
                break;
            case InstallKey or UseKey or RemoveKey:
                Change(ticket, payload);
                break;
            case ListKeys:
                RespondWithKeyList(ticket);
                break;
        }

        return true;
    }

    /// <summary>Responds to a query that requested a keyring change.</summary>
    /// <param name="ticket">Identifies the query.</param>
    /// <param name="problem">The error text, or null on success.</param>
    public void RespondToKeyChange(QueryTicket ticket, string? problem) =>
        core.Queries.Respond(ticket, SerfCodec.Encode(new SerfMessage.KeyResponse(problem is null, problem ?? "")));

    private void RespondToConflict(QueryTicket ticket, string name)
    {
        // A member does not vote about its own name.
        if (name != core.Options.Name && core.Members.Find(name) is { } entry)
        {
            core.Queries.Respond(ticket, SerfCodec.Encode(new SerfMessage.ConflictResponse(entry.ToMember())));
        }
    }

    private void Change(QueryTicket ticket, byte[]? payload)
    {
        if (ChangeKeyring(ticket.Name, payload) is { } problem)
        {
            RespondToKeyChange(ticket, problem);
        }
        else
        {
            // The response is sent when the keys are on disk: an operator who rotates keys must not rely on a key that
            // a restart would lose.
            core.Effects.Events.Add(new SerfEvent.KeysChanged(ticket));
        }
    }

    /// <summary>Changes the keyring. Returns memberlist's error text, or null.</summary>
    private string? ChangeKeyring(string query, byte[]? payload)
    {
        if (keyring is null)
        {
            return "No keyring to modify (encryption not enabled)";
        }

        if (SerfReader.TryDecode(payload) is not SerfMessage.KeyRequest { Key: { } key })
        {
            return "Failed to decode key request";
        }

        return Keyring.Describe(
            query switch
            {
                InstallKey => keyring.Install(key),
                UseKey => keyring.Use(key),
                _ => keyring.Remove(key),
            }
        );
    }

    private void RespondWithKeyList(QueryTicket ticket)
    {
        if (keyring is null)
        {
            var none = new SerfMessage.KeyResponse(false, "Keyring is empty (encryption not enabled)");
            core.Queries.Respond(ticket, SerfCodec.Encode(none));
            return;
        }

        string[] keys = [.. keyring.Keys.Select(Convert.ToBase64String)];
        for (var shown = keys.Length; shown >= 0; shown--)
        {
            var text =
                shown == keys.Length ? "" : $"truncated key list response, showing first {shown} of {keys.Length} keys";
            var list = new SerfMessage.KeyResponse(true, text) { Keys = keys[..shown], PrimaryKey = keys[0] };
            if (core.Queries.Respond(ticket, SerfCodec.Encode(list)) is null)
            {
                return;
            }
        }
    }
}
