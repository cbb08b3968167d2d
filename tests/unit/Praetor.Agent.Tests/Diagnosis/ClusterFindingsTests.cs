using Praetor.Agent.Diagnosis;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

/// <summary>
/// The limits of the findings. tests/end-to-end/walkthroughs/status.sh plants the faults in a real cluster.
/// </summary>
public sealed class ClusterFindingsTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(3, 3, 0, "")]
    [InlineData(3, 3, 1, "critical server-down, warning quorum")]
    [InlineData(2, 3, 0, "warning quorum")]
    [InlineData(4, 5, 0, "warning quorum")]
    [InlineData(5, 3, 1, "critical server-down")]
    [InlineData(1, 1, 1, "critical no-server, critical server-down")]
    public void Missing_server_is_found_also_after_autopilot_has_removed_it(
        int voters,
        int expected,
        int down,
        string kinds
    )
    {
        var status = Cluster(voters, (it, place) => place < voters - down ? it : it with { Failure = "refused" });

        Assert.Equal(kinds, FormatKinds(status with { VotersExpected = expected }));
    }

    /// <summary>
    /// Bug: the status of a cluster from <c>init</c> said "2 of 2" once autopilot had removed a server.
    /// </summary>
    [Fact]
    public void Outage_ranks_above_a_risk_and_a_lost_server_counts_toward_the_cluster_size()
    {
        var status = Cluster(2, static (it, _) => it with { Report = new() { DiskBytes = it.Leader ? 1 : 0 } });
        Finding[] surveyed =
        [
            new()
            {
                Severity = "warning",
                Kind = FindingKinds.ServerLost,
                Total = 3,
            },
            new() { Severity = "critical", Kind = FindingKinds.ServiceDown },
        ];

        var findings = ClusterFindings.With(status, surveyed, isOwnTokenUnknown: false).Findings ?? [];

        Assert.Equal(["service-down", "disk", "server-lost", "quorum"], findings.Select(static it => it.Kind));
        Assert.StartsWith("2 of 3", findings[^1].Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Stopped_client_in_maintenance_mode_gets_no_advice_to_start_it()
    {
        var status = Cluster(3, static (it, _) => it);
        var drained = new AgentStatus { Node = "drained", Failure = "failed in gossip" };
        status = status with { Agents = [.. status.Agents ?? [], drained, drained with { Node = "crashed" }] };
        Finding[] surveyed =
        [
            new()
            {
                Severity = Finding.Note,
                Kind = FindingKinds.Maintenance,
                Node = "drained",
            },
        ];

        var findings = ClusterFindings.With(status, surveyed, isOwnTokenUnknown: false).Findings ?? [];

        Assert.Equal(["agent-down", "maintenance"], findings.Select(static it => it.Kind));
        Assert.EndsWith(": crashed", findings[0].Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Stopped_server_in_maintenance_mode_is_still_reported()
    {
        var status = Cluster(3, static (it, _) => it.Node == "s2" ? it with { Failure = "failed in gossip" } : it);
        Finding[] surveyed = [new() { Kind = FindingKinds.Maintenance, Node = "s2" }];

        var findings = ClusterFindings.With(status, surveyed, isOwnTokenUnknown: false).Findings ?? [];

        Assert.Contains(FindingKinds.ServerDown, findings.Select(static it => it.Kind));
    }

    /// <summary>Bug: the status was healthy while every server logged "blocked by ACLs".</summary>
    [Fact]
    public void Server_without_a_working_agent_token_is_named()
    {
        var status = WithLeaderReport(new() { MissingSettings = [OwnReport.AgentTokenSetting] });

        Assert.Equal("warning agent-token", FormatKinds(status));
        Assert.EndsWith(": s0", ClusterFindings.Examine(status)[0].Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Nodes_with_the_same_problem_share_a_finding()
    {
        var missing = new AgentProblem { Kind = AgentProblem.DnsTokenMissing, Node = "b" };

        var findings = ProblemFindings.FromProblems([
            missing,
            missing with
            {
                Node = "a",
            },
            new() { Kind = AgentProblem.DnsTokenUnknown, Node = "c" },
        ]);

        Assert.Equal(
            ["warning DNS cannot resolve services on a, b", "critical DNS cannot resolve services on c"],
            findings.Select(static it => $"{it.Severity} {it.Problem}")
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removing_a_dead_server_is_recommended_only_while_there_is_a_leader(bool hasLeader)
    {
        var status = Cluster(
            3,
            (it, place) => it with { Leader = hasLeader && place == 0, Failure = place == 2 ? "refused" : "" }
        );

        var down = Assert.Single(ClusterFindings.Examine(status), static it => it.Kind == "server-down");

        Assert.Equal(hasLeader, down.Remedy.Contains("remove-peer", StringComparison.Ordinal));
    }

    /// <summary>Bug: the advice was to remove a Raft peer that autopilot had already removed.</summary>
    [Fact]
    public void Dead_server_that_is_not_a_voter_is_only_a_warning()
    {
        var status = Cluster(4, static (it, place) => place == 3 ? it with { Voter = false, Failure = "refused" } : it);

        var down = Assert.Single(ClusterFindings.Examine(status), static it => it.Kind == "server-down");

        Assert.Equal("warning", down.Severity);
        Assert.DoesNotContain("remove-peer", down.Remedy, StringComparison.Ordinal);
    }

    /// <summary>Bug: a client agent with an expired certificate advised to remove a healthy server.</summary>
    [Theory]
    [InlineData("critical", "critical certificate, warning not-examined")]
    [InlineData("passing", "critical server-down, warning quorum")]
    public void Server_is_not_reported_as_down_if_the_agent_certificate_is_invalid(string certificate, string kinds)
    {
        var status = Cluster(3, static (it, place) => place == 2 ? it with { Failure = "closed" } : it);
        var client = new AgentStatus { Report = new() { Certificates = [new() { Status = certificate }] } };

        Assert.Equal(kinds, FormatKinds(status with { Agents = [.. status.Agents ?? [], client] }));
    }

    [Theory]
    [InlineData(255, 1000, "critical disk")]
    [InlineData(999, 10_000, "warning disk")]
    [InlineData(1000, 10_000, "")]
    [InlineData(20_000, 1_000_000, "")]
    public void Free_disk_space_is_evaluated_as_a_percentage_and_as_a_size(
        long freeMebibytes,
        long mebibytes,
        string kinds
    ) =>
        Assert.Equal(
            kinds,
            FormatKinds(WithLeaderReport(new() { DiskBytes = mebibytes << 20, DiskBytesFree = freeMebibytes << 20 }))
        );

    [Theory]
    [InlineData(79, 100, "")]
    [InlineData(80, 100, "warning state-quota")]
    [InlineData(99, 100, "critical state-quota")]
    [InlineData(99, 0, "")]
    public void State_is_compared_with_the_quota_of_the_leader(long size, long quota, string kinds) =>
        Assert.Equal(kinds, FormatKinds(WithLeaderReport(new() { StateBytes = size, StateQuotaBytes = quota })));

    [Fact]
    public void Overload_is_reported_with_its_reason_and_its_clients()
    {
        var status = WithLeaderReport(
            new()
            {
                Overload = new()
                {
                    MemoryPercent = 80,
                    Rejected = [new() { Reason = "queue_timeout", Count = 3 }],
                    Clients = ["10.0.0.7"],
                },
            }
        );

        Assert.Equal("warning memory, warning overload", FormatKinds(status));
        Assert.Matches("3 requests .queue_timeout.*10.0.0.7", ClusterFindings.Examine(status)[1].Problem);
    }

    [Fact]
    public void Paused_backups_are_not_also_reported_as_missing() =>
        Assert.Equal(
            "warning backups-paused",
            FormatKinds(WithLeaderReport(new() { BackupsPaused = true, BackupInterval = GoDuration.FromSeconds(3600) }))
        );

    [Fact]
    public void Recovery_key_for_another_CA_is_reported() =>
        Assert.Equal("warning recovery-key", FormatKinds(WithLeaderReport(new() { RecoveryKeyUnusable = true })));

    [Theory]
    [InlineData(120, "")]
    [InlineData(121, "warning backup")]
    [InlineData(-1, "")]
    [InlineData(-121, "warning backup")]
    public void Backup_is_overdue_after_two_intervals(int minutesAgo, string kinds)
    {
        var report = new AgentReport
        {
            Ended = GoTime.From(Now),
            LastBackup = GoTime.From(Now.AddMinutes(-minutesAgo)),
            BackupInterval = GoDuration.FromSeconds(3600),
        };

        Assert.Equal(kinds, FormatKinds(WithLeaderReport(report)));
    }

    /// <summary>Bug: a failing backup was reported only after two intervals, and without its error.</summary>
    [Fact]
    public void Failed_backup_is_reported_with_its_error() =>
        Assert.Equal(
            "The last backup on s0 has failed: disk full",
            Assert.Single(ClusterFindings.Examine(WithLeaderReport(new() { BackupFailure = "disk full" }))).Problem
        );

    /// <summary>Bug: a cluster was called healthy while the disk of a follower hung.</summary>
    [Fact]
    public void Server_that_responds_but_falls_behind_does_not_count_for_the_quorum() =>
        Assert.Equal(
            "warning quorum, warning server-behind",
            FormatKinds(Cluster(3, static (it, place) => place == 2 ? it with { EntriesBehind = 1500 } : it))
        );

    [Fact]
    public void Split_brain_is_listed_before_the_findings_that_it_causes()
    {
        var status = Cluster(
            3,
            static (it, place) =>
                it with
                {
                    Leader = false,
                    Report = new() { ContradictedIndex = place == 1 ? 22UL : 0 },
                }
        );

        Assert.Equal("critical split-brain, critical no-leader", FormatKinds(status));
    }

    [Fact]
    public void Copy_of_a_server_is_reported_once_although_all_servers_see_it()
    {
        var status = Cluster(
            3,
            static (it, _) =>
                it with
                {
                    Report = new() { CopiedServers = [new() { Node = "s1", Addresses = "a and b" }] },
                }
        );

        Assert.Equal("critical split-brain", FormatKinds(status));
    }

    [Fact]
    public void Local_agent_is_reported_for_clock_skew_if_all_other_clocks_agree()
    {
        var status = Cluster(
            3,
            static (it, place) => it with { ClockOffset = GoDuration.FromSeconds(place == 0 ? 0 : 90) }
        );

        Assert.Equal(
            "The clock of s0 is 90 s behind the others",
            Assert.Single(ClusterFindings.Examine(status)).Problem
        );
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(4, 0)]
    [InlineData(14, 10)]
    [InlineData(-10, -10)]
    public void Network_latency_is_not_mistaken_for_clock_skew(int beganSecond, int offsetSeconds)
    {
        var began = Now.AddSeconds(beganSecond);
        var report = new AgentReport { Began = GoTime.From(began), Ended = GoTime.From(began.AddSeconds(1)) };

        Assert.Equal(
            GoDuration.FromSeconds(offsetSeconds),
            ClusterSurvey.ComputeClockOffset(report, Now, TimeSpan.FromSeconds(5))
        );
    }

    private static ClusterStatus WithLeaderReport(AgentReport report) =>
        Cluster(3, (it, _) => it.Leader ? it with { Report = report } : it);

    private static ClusterStatus Cluster(int voters, Func<AgentStatus, int, AgentStatus> change)
    {
        var servers = Enumerable
            .Range(0, voters)
            .Select(static it => new AgentStatus
            {
                Node = $"s{it}",
                Server = true,
                Voter = true,
                Leader = it == 0,
                Report = new(),
            });
        return new ClusterStatus { Voters = voters, Agents = [.. servers.Select(change)] };
    }

    private static string FormatKinds(ClusterStatus status) =>
        string.Join(", ", ClusterFindings.Examine(status).Select(static it => $"{it.Severity} {it.Kind}"));
}
