using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Findings;

/// <summary>Reports the built-in proxies that an upgrade of their agent has left behind. Pure.</summary>
public static class ProxyVersionFindings
{
    // An upgrade affects every host, so there is only one note, with a few examples.
    private const int ExamplesMax = 5;

    public static IEnumerable<Finding> Examine(IEnumerable<ProxyStatus> proxies)
    {
        var outdated = proxies.Where(static it => it.IsOutdated).ToList();
        if (outdated.Count == 0)
        {
            yield break;
        }

        yield return new Finding
        {
            Severity = Finding.Note,
            Kind = FindingKinds.ProxyVersion,
            Problem =
                outdated.Count == 1
                    ? "A proxy does not run the version of its agent"
                    : $"{outdated.Count} proxies do not run the version of their agent",
            Detail = string.Join(
                ", ",
                outdated.Take(ExamplesMax).Select(static it => $"{it.Node}/{it.ID} ({it.Build})")
            ),
            Remedy =
                "On each of these nodes, finish the agent's upgrade, and then run: praetor services upgrade-proxies",
        };
    }
}
