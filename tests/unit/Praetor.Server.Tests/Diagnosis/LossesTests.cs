using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using Praetor.Server.Diagnosis;
using Xunit;

namespace Praetor.Server.Tests.Diagnosis;

/// <summary>
/// Each history is a list of steps, such as <c>fails s1</c>. A step is one log entry with the events that the journal
/// derives from it.
/// </summary>
public sealed class LossesTests
{
    [Theory]
    [InlineData("leaves c1", "critical Its node c1 left the cluster")]
    [InlineData("fails c1, leaves c1", "critical Its node c1 failed and was removed")]
    [InlineData("fails c1, recovers c1, leaves c1", "critical Its node c1 left the cluster")]
    [InlineData("leaves c1, returns c1", "critical Its node c1 has returned without the service")]
    [InlineData("leaves c1, dismissed c1", "")]
    [InlineData("leaves c1, dismissed c1, leaves c2", "critical Its node c2 left the cluster")]
    [InlineData("leaves c1, deregisters c2", "")]
    [InlineData("critical c1, deregisters c1", "warning The instance on c1 was deregistered while http was failing")]
    [InlineData("critical c1, passing c1, deregisters c1", "")]
    [InlineData("critical c1, deregisters c2", "")]
    [InlineData("critical c1, deregisters c1, joins c1", "")]
    public void Service_is_lost_unless_its_last_instance_was_deregistered_while_healthy(string history, string found)
    {
        var findings = LostServices.In(BuildEvents(history, "web"), static _ => false);

        Assert.Equal(found, string.Join(", ", findings.Select(static it => $"{it.Severity} {it.Detail}")));
    }

    /// <summary>Bug: after `machine revoke -force`, the status only advised to start what was already running.</summary>
    [Fact]
    public void Findings_about_a_node_that_left_name_the_repair_of_a_revoked_node()
    {
        var events = BuildEvents("leaves c1", "web");
        var now = events[^1].Time.ToDateTimeOffset();

        Finding[] findings =
        [
            Assert.Single(LostServices.In(events, static _ => false)),
            Assert.Single(LeftNodes.In(events, static _ => true, now, static _ => false)),
        ];

        Assert.All(findings, static it => Assert.Contains("join -repair", it.Remedy, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("web", true)]
    [InlineData("web-sidecar-proxy", false)]
    [InlineData("consul", false)]
    public void Sidecars_servers_and_services_with_instances_are_not_lost(string service, bool hasInstances) =>
        Assert.Empty(LostServices.In(BuildEvents("leaves c1", service), _ => hasInstances));

    [Theory]
    [InlineData("fails s1", 3, 2, "warning s1 2/3")]
    [InlineData("fails s1, leaves s1", 2, 2, "warning s1 2/3")]
    [InlineData("fails s1, recovers s1", 3, 3, "")]
    [InlineData("fails s1, leaves s1, joins s1", 3, 3, "")]
    [InlineData("fails s1, leaves s1, joins s4", 3, 3, "")]
    [InlineData("fails s1, joins s4, leaves s1", 3, 3, "")]
    [InlineData("leaves s1", 4, 4, "")]
    [InlineData("leaves s2, fails s1, leaves s1, joins s2", 4, 4, "warning s1 4/5")]
    [InlineData("fails s1, dismissed s1, leaves s1", 2, 2, "")]
    [InlineData("joins s4, fails s1, leaves s1", 3, 3, "note s1 3/4")]
    [InlineData("fails s1, leaves s1, retired s1", 2, 2, "warning s1 2/3")]
    [InlineData("fails c1", 3, 3, "")]
    public void Server_is_lost_until_it_returns_or_is_replaced(string history, int voters, int healthy, string found)
    {
        var findings = LostServers.In(BuildEvents(history, "consul"), new("dc1", ["s1"], voters, healthy));

        Assert.Equal(
            found,
            string.Join(", ", findings.Select(static it => $"{it.Severity} {it.Node} {it.Healthy}/{it.Total}"))
        );
    }

    [Theory]
    [InlineData(2, "2 of 3 servers remain: one more failure will cause an outage of dc1")]
    [InlineData(4, "4 of 5 servers remain: dc1 can survive 1 more failure")]
    public void Lost_server_finding_states_the_remaining_failure_tolerance(int voters, string detail) =>
        Assert.Equal(
            detail,
            Assert
                .Single(LostServers.In(BuildEvents("fails s1, leaves s1", "consul"), new("dc1", [], voters, voters)))
                .Detail
        );

    /// <summary>Bug: the status never mentioned a host that failed to rejoin with half of a service.</summary>
    [Theory]
    [InlineData("leaves c1, leaves c2", "web", 71, "c2 c1")]
    [InlineData("leaves c1", "web", 72, "")]
    [InlineData("leaves c1, joins c1", "web", 0, "")]
    [InlineData("leaves c1, retired c1", "web", 0, "")]
    [InlineData("leaves c1, dismissed c1", "web", 0, "c1")]
    [InlineData("leaves c1, retired c1, joins c1, leaves c1", "web", 0, "c1")]
    [InlineData("deregisters c1", "web", 0, "")]
    [InlineData("leaves s1", "consul", 0, "")]
    [InlineData("leaves c1", "secret", 0, "")]
    public void Node_that_left_with_registered_services_is_reported_for_three_days(
        string history,
        string service,
        int hours,
        string nodes
    )
    {
        var events = BuildEvents(history, service);

        var found = LeftNodes.In(
            events,
            static it => it != "secret",
            events[0].Time.ToDateTimeOffset().AddHours(hours),
            isAdmitted: static _ => false
        );

        Assert.Equal(nodes, string.Join(' ', found.Select(static it => it.Node)));
    }

    /// <summary>Bug: a client agent in a crash loop was only a note, or nothing if its host had no services.</summary>
    [Theory]
    [InlineData("leaves joined", "web", 61, "warning")]
    [InlineData("leaves joined", "secret", 61, "warning")]
    [InlineData("leaves joined", "web", 59, "note")]
    [InlineData("leaves joined", "secret", 59, "")]
    [InlineData("leaves joined", "consul", 61, "")]
    [InlineData("leaves joined, retired joined", "web", 61, "")]
    [InlineData("leaves revoked", "web", 61, "note")]
    public void Client_that_stays_away_without_being_revoked_is_a_warning(
        string history,
        string service,
        int seconds,
        string severity
    )
    {
        var events = BuildEvents(history, service);

        var found = LeftNodes.In(
            events,
            static it => it != "secret",
            events[0].Time.ToDateTimeOffset().AddSeconds(seconds),
            isAdmitted: static it => it == "joined"
        );

        Assert.Equal(severity, string.Join(' ', found.Select(static it => it.Severity)));
    }

    private static List<JournalEvent> BuildEvents(string history, string service) =>
        [
            .. history
                .Split(", ")
                .Select(static step => step.Split(' '))
                .SelectMany(
                    (step, at) => BuildEvents(step[0], step[1], service).Select(it => it with { Index = (ulong)at })
                ),
        ];

    private static JournalEvent[] BuildEvents(string step, string node, string service)
    {
        var member = new JournalEvent { Kind = JournalKinds.Member, Node = node };
        var instance = member with { Kind = JournalKinds.Service, Service = service, Action = "deleted" };
        var check = instance with { Kind = JournalKinds.Check, Name = "http" };
        return step switch
        {
            "joins" => [member with { Action = "joined" }, instance with { Action = "created" }],
            "returns" => [member with { Action = "joined" }],
            "fails" => [member with { Action = "failed" }],
            "recovers" => [member with { Action = "recovered" }],
            "leaves" => [instance, check, member with { Action = "left" }],
            "deregisters" => [check, instance],
            "retired" => [Losses.BuildDismissal(new Finding { Kind = FindingKinds.NodeLeft, Node = node })],
            "dismissed" =>
            [
                Losses.BuildDismissal(new Finding { Node = node, Service = service == "consul" ? "" : service }),
            ],
            _ => [check with { Action = "updated", Status = step }],
        };
    }
}
