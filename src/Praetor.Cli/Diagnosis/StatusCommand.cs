using System.Net;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;
using Praetor.Model.Json;
using Praetor.RestClient;
using static System.FormattableString;

namespace Praetor.Cli.Diagnosis;

/// <summary>Says what is wrong with an agent and its servers, and what to do: <c>status</c>.</summary>
internal sealed class StatusCommand : ApiCommand
{
    // One failed node can cause hundreds of findings, which would push the first ones off the screen.
    private const int PrintedMax = 25;

    // The agent waits up to 45 s for servers, after it has resolved the token.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(60);

    private readonly TableFormat _format;
    private readonly GoFlag<string> _dismiss;

    public StatusCommand()
        : base(HttpFlagKinds.Client)
    {
        _format = new TableFormat(Flags);
        _dismiss = Flags.AddString(
            "dismiss",
            "",
            "Stops reporting a loss. The value is the name of a node, or an ID such as service-lost/web. The ACL token "
                + "needs operator:write, or service:write on the lost service."
        );
    }

    protected override string Usage => "praetor status [options]";

    protected override string Description =>
        """
            Checks the datacenter for services that are down or lost, failing calls in the
            service mesh, and agents that cannot serve DNS or sync a service. It also checks
            this agent and the servers for problems with quorum, leadership, versions,
            ports, clocks, certificates, disks, backups and security settings.

            The command also works without a leader. The ACL token needs agent:read and
            operator:read. The output includes only services and nodes that the token can
            read.

            The exit code is 0 if there is no problem, 2 for warnings, 3 for a critical
            problem, and 1 if the request to the agent fails.

                $ praetor status
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        if (_dismiss.Value.Length > 0)
        {
            return await RequestAsync(
                context,
                "Error dismissing the finding",
                client => DismissAsync(context, client, cancellationToken)
            );
        }

        return await RequestAsync(
            context,
            "Error examining the cluster",
            async client =>
            {
                var examining = ExamineAsync(client, context.Clock, cancellationToken);
                await ProgressLine.ShowAsync(
                    context,
                    examining,
                    static () => $"Waiting for ports and servers that have not responded yet"
                );
                var status = await examining;
                if (_format.IsJson)
                {
                    context.Output.Write([.. GoJson.Encode(status, GoJson.Pretty), (byte)'\n']);
                }
                else
                {
                    Write(context.Output, status);
                }

                return ExitCodes.FromWorstStatus(ListProblems(status).Select(static it => it.Severity));
            }
        );
    }

    private async Task<int> DismissAsync(CommandContext context, ApiClient client, CancellationToken cancellationToken)
    {
        var name = _dismiss.Value;
        var ids = (await client.Status.FindingsAsync(cancellationToken))
            .Select(static it => it.ID)
            .Intersect(
                [name, $"{FindingKinds.NodeLeft}/{name}", $"{FindingKinds.ServerLost}/{name}"],
                StringComparer.Ordinal
            )
            .ToList();
        if (ids.Count == 0)
        {
            return Fail(
                context,
                $"No finding that your ACL token can read has the ID or node {name}. Run `praetor status` to see the IDs"
            );
        }

        foreach (var id in ids)
        {
            await client.Status.DismissAsync(id, cancellationToken);
            context.Output.WriteLine($"Dismissed: {id}");
        }

        return ExitCodes.Success;
    }

    private static IEnumerable<Finding> ListProblems(ClusterStatus status) =>
        (status.Findings ?? []).Where(static it => it.Severity != Finding.Note);

    private static async Task<ClusterStatus> ExamineAsync(
        ApiClient client,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new ResettableTimeout(WaitMax, time, cancellationToken);
        try
        {
            return await client.Status.ExamineAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            throw new CommandException(
                "The agent has not responded for a minute. Restart the agent, or select another agent with -http-addr"
            );
        }
        catch (ApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            throw new CommandException(
                "The agent does not have this API, so it is probably a Consul agent. Use `praetor health` with Consul, "
                    + "or select a Praetor agent with -http-addr"
            );
        }
        catch (ApiException denied)
            when (denied.Status == HttpStatusCode.Forbidden && client.Transport.Secret.Length > 0)
        {
            throw new CommandException(
                $"""
                Error examining the cluster: {denied.Message}
                The ACL token needs agent:read and operator:read.
                If the token has these permissions and the servers are down, use this agent's acl.tokens.agent_recovery, which init and join write to praetor-secrets.hcl.
                """
            );
        }
    }

    private void Write(CommandOutput output, ClusterStatus status)
    {
        var agents = status.Agents ?? [];
        if (!ListProblems(status).Any())
        {
            output.WriteLine(
                Invariant(
                    $"{status.Datacenter} is healthy: all {status.Voters} voters respond, and one of them is the leader."
                )
            );
        }

        WriteFindings(output, status.Findings ?? []);
        output.WriteLine("");
        _format.WriteUntrusted(
            output,
            [
                ["Node", "Address", "Role", "Version", "Clock", "Disk Free", "Certificate Ends"],
                .. agents.Select(FormatRow),
            ]
        );
        var backup = agents.Max(static it => it is { Server: true, ReportError: "" } ? it.Report?.LastBackup : null);
        output.WriteLine($"\nLast backup: {FormatBackup(backup)}");
    }

    private static void WriteFindings(CommandOutput output, IReadOnlyList<Finding> findings)
    {
        foreach (var finding in findings.Take(PrintedMax))
        {
            output.WriteLine(Columns.Printable($"{finding.Severity.ToUpperInvariant(), -8}  {finding.Problem}."));
            foreach (var line in new[] { finding.Detail, finding.Remedy }.Where(static it => it.Length > 0))
            {
                output.WriteLine(Columns.Printable($"{"", -8}  {line}"));
            }
        }

        if (findings.Count > PrintedMax)
        {
            output.WriteLine(
                Invariant($"There are {findings.Count - PrintedMax} more findings. To list them, pass -format=json.")
            );
        }
    }

    private static string FormatBackup(GoTime? time) =>
        time switch
        {
            null => "unknown",
            { IsZero: true } => "none (docs/howto/take-backups.md)",
            { } taken => TimeText.Format(taken),
        };

    private static string[] FormatRow(AgentStatus agent) =>
        [
            agent.Node,
            agent.Address,
            agent switch
            {
                { Failure.Length: > 0 } => "no response",
                { Leader: true } => "leader",
                { Voter: true } => "follower",
                { Server: true } => "non-voter",
                _ => "client",
            },
            agent.Version,
            agent.Report is null ? "-" : agent.ClockOffset.ToString(),
            agent.Report is { DiskBytes: > 0 } report
                ? Invariant($"{report.DiskBytesFree / (double)(1 << 30):F1} GiB")
                : "-",
            agent.Report?.Certificates is [_, ..] ends ? TimeText.Format(ends.Min(static it => it.NotAfter)) : "-",
        ];
}
