using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Calls;

/// <summary>
/// Selects the findings of a datacenter that explain a call, although they are no condition of that call. For example,
/// an upstream of the destination fails. Pure.
/// </summary>
public static class FindingSteps
{
    /// <summary>Returns the causes as steps, with the most distant cause first.</summary>
    /// <param name="findings">The ranked findings that the client may see.</param>
    /// <param name="source">The calling service.</param>
    /// <param name="targets">The destination, and the services to which its routes lead.</param>
    public static IEnumerable<CallStep> ListCauses(
        IReadOnlyList<Finding> findings,
        string source,
        IReadOnlySet<string> targets
    )
    {
        var related = findings.Where(it => IsAboutCall(it) || IsAboutEnd(it));
        return from finding in new FindingCauses(findings).PutCausesFirst(related)
            where IsAboutEnd(finding) || !HasOwnStep(finding)
            select new CallStep
            {
                Status = finding.Severity,
                Kind = StepKinds.Cause,
                Service = finding.Service,
                Text = finding.Problem,
                Detail = finding.Detail,
                Remedy = finding.Remedy,
            };

        bool IsAboutCall(Finding it) => it.Source == source && targets.Contains(it.Service);

        bool HasOwnStep(Finding it) => IsAboutCall(it) || (it.Source.Length == 0 && targets.Contains(it.Service));

        bool IsAboutEnd(Finding it) =>
            it.Kind switch
            {
                FindingKinds.Unsynced => it.Service == source || targets.Contains(it.Service),
                FindingKinds.GatewayHandshakes or FindingKinds.CallsNoRoute => it.Service == source,
                _ => false,
            };
    }
}
