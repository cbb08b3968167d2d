using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Sessions;

namespace Praetor.State.Tables;

/// <summary>A service instance as the table holds it.</summary>
internal sealed record ServiceRecord(string Node, NodeService Service)
{
    /// <inheritdoc cref="ProxiedService"/>
    public string? ProxiedName => Service.ProxiedName;
}

/// <summary>
/// What a deleted key or prefix leaves behind for a while, so that the index of a listing never falls.
/// </summary>
internal sealed record Tombstone(ByteString Key, ulong Index);

/// <summary>A part of a command that was too large for one log entry.</summary>
/// <param name="OpNum">Which command: a random number that its proposer gave it.</param>
/// <param name="SequenceNum">Which part, counted from 0.</param>
/// <param name="Count">How many parts the command has.</param>
/// <param name="Term">The term of the leader that proposed it: a later leader does not continue it.</param>
/// <param name="Data">The part's bytes.</param>
internal sealed record CommandChunk(ulong OpNum, uint SequenceNum, uint Count, ulong Term, byte[] Data);

/// <summary>The checks that end a session.</summary>
internal static class SessionChecks
{
    /// <summary>Their IDs in the order in which they are looked at: the old list, the node's, the services'.</summary>
    public static IEnumerable<string> Of(Session session) =>
        (session.Checks ?? [])
            .Concat(session.NodeChecks ?? [])
            .Concat((session.ServiceChecks ?? []).Select(check => check.ID))
            .Distinct(NameCase.Comparer);
}
