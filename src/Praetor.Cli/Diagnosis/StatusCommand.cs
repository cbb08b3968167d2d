using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;
using Praetor.Model.Json;
using static System.FormattableString;

namespace Praetor.Cli.Diagnosis;

/// <summary>Says what is wrong with an agent and its servers, and what to do: <c>status</c>.</summary>
internal sealed class StatusCommand : AgentAskingCommand
{
    private readonly TableFormat _format;

    public StatusCommand()
        : base(HttpFlagKinds.Client) => _format = new TableFormat(Flags);

    protected override string Usage => "consul status [options]";

    protected override string Description =>
        """
            Examines the agent and the servers of its datacenter: quorum, leader, versions, ports, clocks, certificates,
            disks, backups and settings for security. It needs no leader. The token needs agent:read and operator:read.
            The exit code is 0 without findings, 2 with warnings, 3 with a critical one, and 1 if the agent cannot be asked.
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RefuseMoreThan(0, arguments);
        return await AskAsync(
            context,
            "Error examining the cluster",
            async client =>
            {
                var examining = client.Status.ExamineAsync(cancellationToken);
                await ProgressLine.ShowAsync(
                    context,
                    examining,
                    static () => $"Waiting for ports and servers that do not answer"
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
                : Invariant($"{status.Datacenter} is healthy: all {status.Voters} voters answer, and one leads.\n")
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
