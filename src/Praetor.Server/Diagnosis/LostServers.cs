using Praetor.Foundation.Text;
using Praetor.Mesh.Findings;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using static System.FormattableString;

namespace Praetor.Server.Diagnosis;

/// <summary>The servers of a datacenter now.</summary>
/// <param name="Names">The nodes of all servers in the catalog.</param>
/// <param name="Voters">The number of voters in the Raft configuration.</param>
/// <param name="Healthy">The number of voters that gossip reports as alive.</param>
internal sealed record CurrentServers(string Datacenter, IReadOnlyList<string> Names, int Voters, int Healthy);

/// <summary>
/// Finds in the journal the servers that have failed, and have neither returned nor been replaced. Once autopilot has
/// removed such a server, neither Raft nor the catalog remembers it. Pure.
/// </summary>
internal static class LostServers
{
    /// <param name="events">The journal's events of the catalog, oldest first.</param>
    /// <param name="servers">The servers now.</param>
    public static IEnumerable<Finding> In(IReadOnlyList<JournalEvent> events, CurrentServers servers)
    {
        var lost = VacanciesIn(events, servers).FindAll(static it => it.IsLoss);
        var total = Math.Max(servers.Voters, servers.Healthy + lost.Count);
        var tolerance = servers.Healthy - (servers.Voters / 2 + 1);
        var outlook =
            tolerance > 0
                ? Invariant(
                    $"{servers.Datacenter} can survive {tolerance} more {(tolerance == 1 ? "failure" : "failures")}"
                )
                : $"one more failure will cause an outage of {servers.Datacenter}";

        // A loss is harmless if, for example, an operator added a fourth server before shutting down one of three.
        var isHarmless = tolerance >= (total - 1) / 2 && tolerance > 0;
        return from vacancy in lost
            let id = $"{FindingKinds.ServerLost}/{vacancy.Since.Node}"
            select new Finding
            {
                Severity = isHarmless ? Finding.Note : HealthStatus.Warning,
                Kind = FindingKinds.ServerLost,
                Problem = $"The server {vacancy.Since.Node} was lost at {Losses.FormatTime(vacancy.Since)}",
                Detail = Invariant($"{servers.Healthy} of {total} servers remain: {outlook}"),
                Remedy =
                    $"Start or replace the server. If you have retired it, run: praetor status -dismiss {ShellWord.Quote(id)}",
                Node = vacancy.Since.Node,
                Healthy = servers.Healthy,
                Total = total,
                Since = Losses.FormatTime(vacancy.Since),
                ID = id,
            };
    }

    /// <summary>
    /// A server that fails or leaves opens a vacancy, and a server that joins closes one. A server that has left on
    /// purpose is no loss, but its return must not count as the replacement of another server.
    /// </summary>
    private static List<Vacancy> VacanciesIn(IReadOnlyList<JournalEvent> events, CurrentServers servers)
    {
        var names = events
            .Where(static it => it is { Kind: JournalKinds.Service, Service: CatalogFindings.ServersService })
            .Select(static it => it.Node)
            .Concat(servers.Names)
            .ToHashSet(NameCase.Comparer);
        List<Vacancy> vacancies = [];
        foreach (var it in events.Where(it => names.Contains(it.Node)))
        {
            var own = vacancies.FindIndex(vacancy => NameCase.Same(vacancy.Since.Node, it.Node));
            switch (it)
            {
                case { Kind: JournalKinds.Member, Action: "failed" } when own < 0:
                    vacancies.Add(new Vacancy(it, IsLoss: true));
                    break;
                case { Kind: JournalKinds.Service, Service: CatalogFindings.ServersService, Action: "deleted" }
                    when own < 0:
                    vacancies.Add(new Vacancy(it, IsLoss: false));
                    break;
                case { Kind: JournalKinds.Node, Action: Losses.Dismissed, Detail: not FindingKinds.NodeLeft }
                    when own >= 0:
                    vacancies[own] = vacancies[own] with { IsLoss = false };
                    break;
                case { Kind: JournalKinds.Member, Action: "recovered" } when own >= 0:
                    vacancies.RemoveAt(own);
                    break;
                case { Kind: JournalKinds.Service, Service: CatalogFindings.ServersService, Action: "created" }
                    when vacancies.Count > 0:
                    vacancies.RemoveAt(own >= 0 ? own : Math.Max(0, vacancies.FindIndex(static open => open.IsLoss)));
                    break;
            }
        }

        return vacancies;
    }

    private sealed record Vacancy(JournalEvent Since, bool IsLoss);
}
