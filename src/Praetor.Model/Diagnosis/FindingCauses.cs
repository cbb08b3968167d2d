using Praetor.Model.Catalog;

namespace Praetor.Model.Diagnosis;

/// <summary>
/// Follows failing calls to their possible causes. For example, the calls from a gateway to <c>web</c> may fail only
/// because the calls from <c>web</c> to <c>api</c> fail. Pure.
/// </summary>
/// <param name="findings">All findings of a datacenter, in the order in which causes should be listed.</param>
public sealed class FindingCauses(IEnumerable<Finding> findings)
{
    // A warning about a service, such as one failing instance of five, does not explain the failure of its calls.
    private readonly ILookup<string, Finding> _byService = findings
        .Where(static it => it.Source.Length > 0 ? it.Severity != Finding.Note : it.Severity == HealthStatus.Critical)
        .ToLookup(static it => it.Source.Length > 0 ? it.Source : it.Service, StringComparer.Ordinal);

    /// <summary>
    /// Returns the findings about the calls that the destination of a finding makes, and the critical findings about
    /// that destination. A finding that cannot be a symptom has no causes.
    /// </summary>
    public IEnumerable<Finding> ListCauses(Finding symptom) =>
        symptom is { MayBeSymptom: true, Service.Length: > 0 } ? _byService[symptom.Service] : [];

    /// <summary>Returns each symptom after its direct and indirect causes. No finding is repeated.</summary>
    public List<Finding> PutCausesFirst(IEnumerable<Finding> symptoms)
    {
        List<Finding> ordered = [];
        var seen = new HashSet<Finding>(ReferenceEqualityComparer.Instance);
        Add(symptoms);
        return ordered;

        // The depth is at most the number of findings about calls, which the leader limits.
        void Add(IEnumerable<Finding> next)
        {
            foreach (var finding in next.Where(seen.Add))
            {
                Add(ListCauses(finding));
                ordered.Add(finding);
            }
        }
    }
}
