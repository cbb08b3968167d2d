using Praetor.Cli.Running;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rotation;
using Praetor.RestClient.Agents;

namespace Praetor.Machines;

/// <summary>The guards of a rotation of the servers' CA. Each returns an error, or null if the step may run. Pure.</summary>
internal static class CARotationRules
{
    private const int Alive = 1;

    // More names would hide the advice.
    private const int NamesMax = 20;

    /// <summary>A member that does not trust the new CA would lose every server that uses it.</summary>
    public static string? ValidateTrust(IReadOnlyList<AgentMember> members, string? tag)
    {
        List<string> lagging =
        [
            .. from member in members
            where member.Status == Alive && member.Tags?.GetValueOrDefault(TrustedCAsTag.Name) != tag
            select member.Name,
        ];
        return lagging.Count == 0
            ? null
            : $"These nodes do not trust the new CA yet: {FormatNames(lagging)}. Run `praetor machine ca trust` on them. "
                + "An agent of Praetor 1.0 needs an upgrade first.";
    }

    /// <summary>A node that trusts only the new CA would lose every server that still uses the old one.</summary>
    /// <param name="abandons">Whether the node would keep the old CA instead.</param>
    public static string? ValidateServers(IReadOnlyList<ProbedServer> servers, bool abandons)
    {
        var lagging = servers.Where(static it => it.CA == ServerCA.Other).Select(static it => it.Name).ToList();
        if (lagging.Count > 0)
        {
            return DescribeOtherCA(lagging, abandons);
        }

        return servers.Any(static it => it.CA == ServerCA.Wanted)
            ? null
            : "No server responds with a certificate from the CA that would remain. Check that the servers are running.";
    }

    /// <summary>There is no way back after <c>use</c>, because that step has replaced the server's old key.</summary>
    public static string DescribeOtherCA(List<string> servers, bool abandons) =>
        abandons
            ? $"The rotation cannot be abandoned, because these servers have the key of the new CA: {FormatNames(servers)}. "
                + "Complete it with ca.pem and ca-key.pem from `praetor machine ca new`."
            : $"These servers still use the other CA: {FormatNames(servers)}. Run `praetor machine ca use` on them.";

    /// <summary>Whether the node reaches none of the other servers, so that its restart cannot cost the quorum.</summary>
    public static bool IsCutOff(ClusterStatus status, string node) =>
        (status.Agents ?? []).Where(it => it.Server && it.Node != node).All(static it => it.Failure.Length > 0)
        && !(status.Agents ?? []).Any(it => it.Leader && it.Node == node);

    /// <summary>With one or two voters every restart costs the quorum, so the rule only requires that all of them run.</summary>
    public static string? ValidateRestart(ClusterStatus status, string node)
    {
        var voters = (status.Agents ?? []).Where(static it => it.Voter).ToList();
        var failed = voters.Where(it => it.Node != node && it.Failure.Length > 0).Select(static it => it.Node).ToList();
        var remaining = voters.Count - 1 - failed.Count;
        return
            failed.Count == 0
            || remaining > voters.Count / 2
            || !voters.Exists(it => it.Node == node)
            || IsCutOff(status, node)
            ? null
            : $"A restart of {node} would cost the quorum, because these servers do not respond: {FormatNames(failed)}. Start them first.";
    }

    /// <exception cref="CommandException">A guard has returned an error.</exception>
    public static void Require(string? fault)
    {
        if (fault is not null)
        {
            throw new CommandException($"{fault}\nNothing was changed.");
        }
    }

    public static string FormatNames(List<string> names) =>
        string.Join(", ", names.Order(StringComparer.Ordinal).Take(NamesMax))
        + (names.Count > NamesMax ? $" and {names.Count - NamesMax} more" : "");
}

/// <summary>Which CA has signed the certificate that a server presents.</summary>
internal enum ServerCA
{
    /// <summary>The server does not respond, or belongs to another cluster.</summary>
    Unknown,

    Other,
    Wanted,
}

internal sealed record ProbedServer(string Name, ServerCA CA);
