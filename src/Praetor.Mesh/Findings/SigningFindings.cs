using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;
using static System.FormattableString;

namespace Praetor.Mesh.Findings;

/// <summary>Creates one finding from the agents' reports that the CA has not signed their certificates. Pure.</summary>
public static class SigningFindings
{
    // With the default lifetime of 72 hours, the first renewal fails at least seven hours before the expiry.
    private static readonly TimeSpan CriticalTimeLeft = TimeSpan.FromHours(6);

    /// <param name="provider">The name of the CA provider, such as <c>vault</c>.</param>
    /// <param name="failures">The problems of the kind <see cref="AgentProblem.NotSigned"/>.</param>
    /// <param name="proxies">Renewal times are random, so a certificate that is not yet due may expire first.</param>
    /// <param name="now">The current time.</param>
    public static IEnumerable<Finding> Examine(
        string provider,
        IReadOnlyList<AgentProblem> failures,
        IEnumerable<ProxyStatus> proxies,
        DateTimeOffset now
    )
    {
        if (failures.MinBy(static it => it.Expires) is not { } worst)
        {
            yield break;
        }

        var left = failures
            .Select(static it => it.Expires)
            .Concat(proxies.Select(static it => it.ValidBefore))
            .Where(static it => !it.IsZero)
            .Min(it => (TimeSpan?)(it.ToDateTimeOffset() - now));
        var outlook = left switch
        {
            null => "New proxies cannot start",
            { Ticks: <= 0 } => "The first certificate has expired",
            { } time => Invariant($"The first certificate expires in {(int)time.TotalHours} h {time.Minutes} min"),
        };
        yield return new Finding
        {
            Severity = worst.Expires.IsZero || left < CriticalTimeLeft ? HealthStatus.Critical : HealthStatus.Warning,
            Kind = FindingKinds.CASigning,
            Problem = $"The CA (provider {provider}) does not sign certificates. {outlook}",
            Detail = $"The agent on {worst.Node} received this error: {worst.Reason}",
            Remedy =
                "Repair the CA. For example, unseal Vault, or check the limits in `praetor connect ca get-config`. "
                + "The agents retry within two minutes",
        };
    }
}
