using System.Net;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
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
    // The agent waits up to 39 s for servers, after it has resolved the token.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(60);

    private readonly TableFormat _format;

    public StatusCommand()
        : base(HttpFlagKinds.Client) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor status [options]";

    protected override string Description =>
        """
            Checks the agent and the servers of its datacenter for problems with quorum,
            leadership, versions, ports, clocks, certificates, disks, backups and security
            settings. The command also works without a leader. The ACL token needs
            agent:read and operator:read.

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
        RefuseMoreThan(0, arguments);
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

                return ExitCodes.OfWorst((status.Findings ?? []).Select(static it => it.Severity));
            }
        );
    }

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
        catch (ApiException denied)
            when (denied.Status == HttpStatusCode.Forbidden && client.Transport.Secret.Length > 0)
        {
            throw new CommandException(
                $"""
                Error examining the cluster: {denied.Message}
                If the token is correct, the cause is that no server can validate it now. Use this agent's acl.tokens.agent_recovery, which init and join write to praetor-secrets.hcl.
                """
            );
        }
    }

    private void Write(CommandOutput output, ClusterStatus status)
    {
        var agents = status.Agents ?? [];
        foreach (var finding in status.Findings ?? [])
        {
            output.WriteLine(Columns.Printable($"{finding.Severity.ToUpperInvariant(), -8}  {finding.Problem}."));
            output.WriteLine(Columns.Printable($"{"", -8}  {finding.Remedy}"));
        }

        output.WriteLine(
            status.Findings is [_, ..]
                ? ""
                : Invariant(
                    $"{status.Datacenter} is healthy: all {status.Voters} voters respond, and one of them is the leader.\n"
                )
        );
        _format.WriteUntrusted(
            output,
            [
                ["Node", "Address", "Role", "Version", "Clock", "Disk Free", "Certificate Ends"],
                .. agents.Select(RowOf),
            ]
        );
        var backup = agents.Max(static it => it is { Server: true, ReportError: "" } ? it.Report?.LastBackup : null);
        output.WriteLine($"\nLast backup: {TextOfBackup(backup)}");
    }

    private static string TextOfBackup(GoTime? time) =>
        time switch
        {
            null => "unknown",
            { IsZero: true } => "none (docs/howto/take-backups.md)",
            { } taken => TimeText.Of(taken),
        };

    private static string[] RowOf(AgentStatus agent) =>
        [
            agent.Node,
            agent.Address,
            agent switch
            {
                { Failure.Length: > 0 } => "no answer",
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
            agent.Report?.Certificates is [_, ..] ends ? TimeText.Of(ends.Min(static it => it.NotAfter)) : "-",
        ];
}
