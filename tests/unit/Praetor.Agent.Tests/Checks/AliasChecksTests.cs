using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Tests.AntiEntropy;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

public sealed class AliasChecksTests
{
    private static readonly CheckType AliasOfWeb = new() { AliasService = "web" };

    [Fact]
    public void An_alias_of_an_unknown_service_is_critical() =>
        Assert.Equal(
            new ProbeResult(HealthStatus.Critical, "Service web could not be found on node "),
            ComputeResult(LocalView.Empty, "alias", AliasOfWeb)
        );

    [Fact]
    public void An_alias_is_as_bad_as_the_worst_check_of_the_service_or_the_node()
    {
        var view = LocalView.Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") });
        Assert.Equal(
            new ProbeResult(HealthStatus.Passing, "No checks found."),
            ComputeResult(view, "alias", AliasOfWeb)
        );

        view = With(view, "web-check", "web", HealthStatus.Passing);
        Assert.Equal(
            new ProbeResult(HealthStatus.Passing, "All checks passing."),
            ComputeResult(view, "alias", AliasOfWeb)
        );

        view = With(view, "other-check", "other", HealthStatus.Critical);
        view = With(view, "node-check", "", HealthStatus.Warning);
        Assert.Equal(HealthStatus.Warning, ComputeResult(view, "alias", AliasOfWeb).Status);

        view = With(view, "web-check", "web", HealthStatus.Critical);
        Assert.Equal(
            new ProbeResult(HealthStatus.Critical, "Aliased check \"web-check\" failing: "),
            ComputeResult(view, "alias", AliasOfWeb)
        );
    }

    [Fact]
    public void Alias_check_of_the_node_ignores_its_own_status()
    {
        var view = LocalView.Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") });
        view = WithResult(WithAlias(view, "alias", "", "web"), "alias", HealthStatus.Critical, "");
        Assert.Equal(
            new ProbeResult(HealthStatus.Passing, "No checks found."),
            ComputeResult(view, "alias", AliasOfWeb)
        );
    }

    [Theory]
    [InlineData(HealthStatus.Warning, HealthStatus.Critical, "node-check")]
    [InlineData(HealthStatus.Critical, HealthStatus.Warning, "web-check")]
    [InlineData(HealthStatus.Warning, HealthStatus.Warning, "web-check")]
    [InlineData(HealthStatus.Critical, HealthStatus.Critical, "web-check")]
    public void An_alias_names_a_check_of_the_node_only_if_it_is_worse(string ofService, string ofNode, string named)
    {
        var view = LocalView.Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") });
        view = WithAlias(view, "alias", "", "web");
        view = With(With(view, "web-check", "web", ofService), "node-check", "", ofNode);
        Assert.Equal(
            new ProbeResult(ReadState(view, named).Status, $"Aliased check \"{named}\" failing: "),
            ComputeResult(view, "alias", AliasOfWeb)
        );
    }

    /// <summary>Each counted the other, so that both stayed critical and their outputs grew with every round.</summary>
    [Theory]
    [InlineData("", "")]
    [InlineData("db", "web")]
    public void Alias_checks_that_alias_each_other_follow_the_real_checks(string owner, string otherOwner)
    {
        var view = LocalView
            .Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
            .With(new ServiceEntry { Service = AntiEntropySimulation.Service("db") });
        view = WithAlias(view, "a", owner, "web");
        view = WithAlias(view, "b", otherOwner, "db");
        view = With(view, "web-check", "web", HealthStatus.Passing);
        var recovered = Updated(view);
        Assert.Equal(new ProbeResult(HealthStatus.Passing, "All checks passing."), ReadState(recovered, "a"));
        Assert.Equal(new ProbeResult(HealthStatus.Passing, "All checks passing."), ReadState(recovered, "b"));
        Assert.Same(recovered, Updated(recovered));

        var failing = Updated(WithResult(recovered, "web-check", HealthStatus.Critical, "down"));
        const string Direct = "Aliased check \"web-check\" failing: down";
        Assert.Equal(new ProbeResult(HealthStatus.Critical, Direct), ReadState(failing, "a"));
        Assert.Equal(
            new ProbeResult(HealthStatus.Critical, "Aliased check \"a\" failing: " + Direct),
            ReadState(failing, "b")
        );
        Assert.Same(failing, Updated(failing));

        var again = Updated(WithResult(failing, "web-check", HealthStatus.Passing, "up"));
        Assert.Equal(HealthStatus.Passing, ReadState(again, "a").Status);
        Assert.Equal(HealthStatus.Passing, ReadState(again, "b").Status);
    }

    [Fact]
    public void Chain_of_alias_checks_is_critical_when_the_service_at_its_end_is_missing()
    {
        var view = LocalView.Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") });
        view = WithAlias(view, "inner", "web", "gone");
        Assert.Equal(
            new ProbeResult(
                HealthStatus.Critical,
                "Aliased check \"inner\" failing: Service gone could not be found on node "
            ),
            ComputeResult(view, "alias", AliasOfWeb)
        );
    }

    [Fact]
    public void Service_is_overdue_when_a_check_stays_critical_beyond_its_timeout_and_the_minimum()
    {
        var settings = new CheckSettings
        {
            UpdateInterval = TimeSpan.Zero,
            OutputMax = 1,
            DiscardOutput = false,
            RemovalMin = TimeSpan.FromMinutes(1),
            ReapInterval = TimeSpan.FromSeconds(30),
        };
        var view = LocalView.Empty.With(
            new CheckEntry
            {
                Check = AntiEntropySimulation.Check("c", "web"),
                Type = new CheckType { DeregisterCriticalServiceAfter = GoDuration.FromSeconds(5) },
                CriticalSince = TimeSpan.FromSeconds(100),
            }
        );
        Assert.Empty(CriticalServices.Overdue(view, settings, TimeSpan.FromSeconds(160)));
        Assert.Equal(["web"], CriticalServices.Overdue(view, settings, TimeSpan.FromSeconds(161)));

        var recovered = view.WithResult("c", null, HealthStatus.Passing, "", TimeSpan.FromSeconds(150), TimeSpan.Zero);
        Assert.Empty(CriticalServices.Overdue(recovered, settings, TimeSpan.FromSeconds(1_000)));
    }

    [Fact]
    public void Alias_check_finds_a_failing_service_through_the_last_of_many_alias_checks_of_the_node()
    {
        var view = LocalView
            .Empty.With(new ServiceEntry { Service = AntiEntropySimulation.Service("web") })
            .With(new ServiceEntry { Service = AntiEntropySimulation.Service("db") });
        view = Enumerable.Range(0, 250).Aggregate(view, static (rest, i) => WithAlias(rest, $"a{i}", "", "web"));
        view = With(WithAlias(view, "z", "", "db"), "db-check", "db", HealthStatus.Critical);
        Assert.Equal(
            new ProbeResult(HealthStatus.Critical, "Aliased check \"z\" failing: Aliased check \"db-check\" failing: "),
            ComputeResult(view, "a0", AliasOfWeb)
        );
    }

    [Fact]
    public void Only_the_affected_aliases_can_change_their_result()
    {
        var random = new Random(1);
        var (view, partial) = (LocalView.Empty, 0);
        for (var step = 0; step < 6000; step++)
        {
            var before = step % 100 == 0 ? LocalView.Empty : view;
            view = ChangeAtRandom(ChangeAtRandom(before, random), random);
            var affected = AliasHealth.ListAffected(view, view.HealthChanges.ListSince(before.HealthChanges));
            foreach (var entry in view.AliasChecks.Except(affected))
            {
                var id = entry.Check.CheckID;
                Assert.Same(before.Check(id)?.Type, entry.Type);
                Assert.Equal(ComputeResult(before, id, entry.Type!), ComputeResult(view, id, entry.Type!));
                partial++;
            }
        }

        Assert.InRange(partial, 1000, int.MaxValue);
    }

    private static LocalView ChangeAtRandom(LocalView view, Random random)
    {
        var (service, other) = (PickService(), PickService());
        var (id, status) = ($"c{random.Next(12)}", random.Next(3) == 0 ? HealthStatus.Critical : HealthStatus.Passing);
        return random.Next(8) switch
        {
            < 2 when service.Length > 0 => view.With(
                new ServiceEntry { Service = AntiEntropySimulation.Service(service) }
            ),
            2 => view.WithoutService(service),
            3 => view.WithoutCheck(id),
            < 6 => With(view.WithoutCheck(id), id, service, status),
            _ => WithAlias(view.WithoutCheck(id), id, service, other),
        };

        string PickService() => random.Next(40) == 0 ? "" : $"s{random.Next(8)}";
    }

    private static ProbeResult ComputeResult(LocalView view, string id, CheckType type) =>
        AliasHealth
            .ComputeResult(view, id, type, AliasHealth.FindNodeFailure(view, static _ => null), static _ => null)
            .Result;

    private static LocalView With(LocalView view, string id, string serviceId, string status) =>
        view.With(new CheckEntry { Check = AntiEntropySimulation.Check(id, serviceId, status) });

    private static LocalView WithAlias(LocalView view, string id, string serviceId, string aliased) =>
        view.With(
            new CheckEntry
            {
                Check = AntiEntropySimulation.Check(id, serviceId),
                Type = new CheckType { AliasService = aliased },
            }
        );

    private static LocalView WithResult(LocalView view, string id, string status, string output) =>
        view.WithResult(id, null, status, output, TimeSpan.Zero, TimeSpan.Zero);

    /// <summary>The view after one round over all alias checks.</summary>
    private static LocalView Updated(LocalView view) =>
        view
            .LiveChecks.Where(static entry => entry.Type is not null)
            .Select(entry => (entry.Check.CheckID, Result: ComputeResult(view, entry.Check.CheckID, entry.Type!)))
            .Aggregate(view, static (rest, it) => WithResult(rest, it.CheckID, it.Result.Status, it.Result.Output));

    private static ProbeResult ReadState(LocalView view, string id) =>
        new(view.Check(id)!.Check.Status, view.Check(id)!.Check.Output);
}
