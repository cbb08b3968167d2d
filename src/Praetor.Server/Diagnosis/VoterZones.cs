using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using static System.FormattableString;

namespace Praetor.Server.Diagnosis;

/// <summary>Finds the zones whose outage would leave the servers without a quorum. Pure.</summary>
internal static class VoterZones
{
    // Fewer voters survive no failure in any zone, which the finding "quorum" reports.
    private const int VotersMin = 3;

    /// <param name="voters">The locality of each voter; null if the voter has none.</param>
    public static IEnumerable<Finding> Examine(IReadOnlyList<Locality?> voters) =>
        from it in voters.OfType<Locality>()
        where voters.Count >= VotersMin && it.Zone.Length > 0
        group it by (it.Region, it.Zone) into zone
        let count = zone.Count()
        where voters.Count - count <= voters.Count / 2
        select new Finding
        {
            Severity = Finding.Note,
            Kind = FindingKinds.ZoneMajority,
            Problem = Invariant(
                $"The zone {zone.Key.Zone} of {zone.Key.Region} holds {count} of {voters.Count} voters, so its outage would stop the cluster"
            ),
            Remedy = "Spread the servers over three zones, so that each zone has fewer than half of the voters",
        };
}
