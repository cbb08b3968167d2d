using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Journal;
using Praetor.Server.Diagnosis;
using Xunit;

namespace Praetor.Server.Tests.Diagnosis;

/// <summary>The notes about flapping checks, zones and drained nodes.</summary>
public sealed class NotesTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("check", "updated", "http", 4, 3, true)]
    [InlineData("member", "failed", "", 4, 3, true)]
    [InlineData("check", "updated", "http", 3, 1, false)]
    [InlineData("check", "updated", "http", 4, 4, false)]
    [InlineData("check", "created", "http", 9, 1, false)]
    [InlineData("check", "updated", "alias", 9, 1, false)]
    [InlineData("check", "updated", null, 9, 1, false)]
    public void Check_flaps_if_it_became_critical_four_times_in_ten_minutes(
        string kind,
        string action,
        string? type,
        int failures,
        int minutesApart,
        bool flaps
    )
    {
        List<JournalEvent> events =
        [
            .. from age in Enumerable.Range(0, failures).Reverse()
            from status in new[] { HealthStatus.Critical, HealthStatus.Passing }
            select new JournalEvent
            {
                Kind = kind,
                Action = action,
                Status = status,
                Time = GoTime.From(Now.AddMinutes(-age * minutesApart)),
            },
        ];

        var found = FlappingChecks.In(events, Now, _ => type is null ? null : new HealthCheck { Type = type });

        Assert.Equal(flaps ? [Finding.Note] : [], found.Select(static it => it.Severity));
    }

    [Theory]
    [InlineData("a b c", "")]
    [InlineData("a a b", "a of eu holds 2 of 3")]
    [InlineData("a a -", "a of eu holds 2 of 3")]
    [InlineData("a a b c", "a of eu holds 2 of 4")]
    [InlineData("a a b b c", "")]
    [InlineData("- - -", "")]
    [InlineData("a", "")]
    public void Zone_is_named_if_the_other_voters_are_no_quorum(string zones, string problem)
    {
        var found = VoterZones.Examine([
            .. zones.Split(' ').Select(static it => it == "-" ? null : new Locality { Region = "eu", Zone = it }),
        ]);

        Assert.Equal(
            problem.Length > 0 ? [$"The zone {problem} voters, so its outage would stop the cluster"] : [],
            found.Select(static it => it.Problem)
        );
    }

    [Fact]
    public void Node_that_left_in_maintenance_mode_is_a_note_without_the_advice_to_start_it()
    {
        var left = new JournalEvent
        {
            Kind = JournalKinds.Member,
            Action = "left",
            Node = "c1",
            Time = GoTime.From(Now),
        };
        var check = left with { Kind = JournalKinds.Check, Action = "deleted", Name = "_node_maintenance" };

        var found = Assert.Single(LeftNodes.In([check, left], static _ => true, Now.AddHours(1), static _ => true));

        Assert.Equal(Finding.Note, found.Severity);
        Assert.StartsWith("When the work is done", found.Remedy, StringComparison.Ordinal);
    }
}
