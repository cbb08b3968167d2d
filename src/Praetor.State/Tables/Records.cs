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

/// <summary>Marks a deleted key or prefix for a while, so that the index of a list query does not decrease.</summary>
internal sealed record Tombstone(ByteString Key, ulong Index);

/// <summary>A part of a command that was too large for one log entry.</summary>
/// <param name="OpNum">Which command: a random number that its proposer gave it.</param>
/// <param name="SequenceNum">Which part, counted from 0.</param>
/// <param name="Count">How many parts the command has.</param>
/// <param name="Term">The term of the leader that proposed it: a later leader does not continue it.</param>
/// <param name="Data">The part's bytes.</param>
internal sealed record CommandChunk(ulong OpNum, uint SequenceNum, uint Count, ulong Term, byte[] Data);

/// <summary>The checks whose failure invalidates a session.</summary>
internal static class SessionChecks
{
    /// <summary>
    /// The distinct check IDs in evaluation order: the legacy list, the node checks, and the service checks.
    /// </summary>
    public static IEnumerable<string> List(Session session) =>
        (session.Checks ?? [])
            .Concat(session.NodeChecks ?? [])
            .Concat((session.ServiceChecks ?? []).Select(check => check.ID))
            .Distinct(NameCase.Comparer);
}
