using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;

namespace Praetor.Server.Diagnosis;

/// <summary>What <see cref="LostServices"/> and <see cref="LostServers"/> have in common. Pure.</summary>
internal static class Losses
{
    /// <summary>The action of the event with which an operator accepts a loss.</summary>
    public const string Dismissed = "dismissed";

    /// <summary>
    /// The event is in the same queue of the journal as the loss and is newer, so it is never dropped before the loss.
    /// </summary>
    public static JournalEvent DismissalOf(Finding loss) =>
        new()
        {
            Kind = loss.Service.Length > 0 ? JournalKinds.Service : JournalKinds.Node,
            Action = Dismissed,
            Name = loss.Service.Length > 0 ? loss.Service : loss.Node,
            Node = loss.Node,
            Service = loss.Service,
            Detail = loss.Kind,
        };

    public static string TimeOf(JournalEvent it) => (it.Time with { Nanoseconds = 0 }).ToString();
}
