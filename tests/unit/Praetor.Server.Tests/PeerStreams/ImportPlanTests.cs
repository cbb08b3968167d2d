using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Server.PeerStreams;
using Praetor.State;
using Praetor.State.Operations;
using Xunit;

namespace Praetor.Server.Tests.PeerStreams;

public sealed class ImportPlanTests
{
    private readonly StateStore _store = new();

    [Fact]
    public void Health_change_needs_one_log_entry_and_no_change_needs_none()
    {
        Assert.Equal(2, Import("web", Instance("n1", "web"), Instance("n2", "web")));
        Assert.Equal(0, Import("web", Instance("n2", "web"), Instance("n1", "web")));
        Assert.Equal(1, Import("web", Instance("n1", "web"), Instance("n2", "web", status: HealthStatus.Critical)));
    }

    /// <summary>
    /// Bug: each check repeated them, so a peer could write nine times the bytes that its pace allows.
    /// </summary>
    [Fact]
    public void Tags_of_an_instance_are_in_the_log_once()
    {
        var tagged = Instance("n1", "web") with
        {
            Service = new()
            {
                ID = "web",
                Service = "web",
                Tags = [new string('t', 10_000)],
            },
        };

        var entry = Assert.Single(
            new ImportPlan(_store.View(), new ServiceKey("web", "b"), ImportRules.Rewritten("b", [tagged])).Entries
        );

        Assert.InRange(WireRecords.GetLength((RegisterRequest)entry), 10_000, 12_000);
        Assert.Equal((1, 0), (Import("web", tagged), Import("web", tagged)));
    }

    [Fact]
    public void Imported_node_is_deleted_with_its_last_instance()
    {
        Import("web", Instance("n1", "web"), Instance("n2", "web"));
        Import("db", Instance("n1", "db"));

        Import("web");

        Assert.Equal(["n1"], _store.View().Nodes(null, "b").Value.Select(static it => it.Name));
        Assert.Equal(["db"], _store.View().ListImportedNames("b"));
    }

    [Fact]
    public void Instance_that_gets_another_name_loses_the_check_of_the_old_one()
    {
        Import("web", Instance("n1", "web", id: "x"));

        Import("db", Instance("n1", "db", id: "x") with { Checks = null });

        Assert.Empty(_store.View().NodeChecks(null, "n1", "b").Value);
        Assert.Equal(["db"], _store.View().ListImportedNames("b"));
    }

    [Fact]
    public void Peer_at_its_quota_may_change_health_and_shrink_but_cannot_grow_even_on_a_new_stream()
    {
        const int WeightMax = 64 * 1024;
        var (quota, count) = (new ImportQuota("b", WeightMax), 0);
        for (; Admits(quota, $"s{count}") && count < 1000; count++)
        {
            Import($"s{count}", Instance("n1", $"s{count}"));
        }

        Assert.InRange(count, 20, 80);
        Assert.False(Admits(quota = new ImportQuota("b", WeightMax), $"s{count}"));
        Assert.True(Admits(quota, "s0", HealthStatus.Critical));
        for (var gone = 0; gone < 10; gone++)
        {
            Assert.Null(quota.Admit(_store.View(), $"s{gone}", []));
            Import($"s{gone}");
        }

        Assert.True(Admits(quota, $"s{count}"));
    }

    [Fact]
    public void Large_node_data_of_one_instance_is_not_copied_to_other_instances()
    {
        var rewritten = ImportRules.Rewritten("b", [OnLongNode("web"), Instance("n1", "web", id: "other")]);

        Assert.All(rewritten, static it => Assert.Empty(it.Node.Datacenter));
    }

    [Fact]
    public void Import_quota_counts_node_growth_once_for_each_instance_on_the_node()
    {
        Import("web", [.. Enumerable.Range(0, 20).Select(static it => Instance("n1", "web", id: $"web{it}"))]);

        var grown = ImportRules.Rewritten("b", [OnLongNode("db")]);

        Assert.NotNull(new ImportQuota("b", 64 * 1024).Admit(_store.View(), "db", grown));
    }

    /// <summary>Bug: a peer left such nodes on purpose, and so stored without a limit.</summary>
    [Fact]
    public void Node_without_instances_counts_against_the_quota()
    {
        Import("web", OnLongNode("web"));
        using (var transaction = _store.Begin(100))
        {
            transaction.Deregister(
                new()
                {
                    Node = "n1",
                    ServiceID = "web",
                    PeerName = "b",
                }
            );
            transaction.Commit();
        }

        Assert.False(Admits(new ImportQuota("b", 8000), "db"));
    }

    [Fact]
    public void Limit_on_the_instances_of_a_node_covers_all_services()
    {
        Import("db", Instance("N1", "db"));
        var web = ImportRules.Rewritten(
            "b",
            [.. Enumerable.Range(0, 10_000).Select(static it => Instance("n1", "web", $"w{it}"))]
        );

        Assert.NotNull(new ImportQuota("b").Admit(_store.View(), "web", web));
        Assert.Null(new ImportQuota("b").Admit(_store.View(), "web", web[1..]));
    }

    [Fact]
    public void Check_belongs_to_its_sender_whatever_peer_it_claims()
    {
        var claiming = Instance("n1", "web") with
        {
            Checks =
            [
                new()
                {
                    CheckID = "c",
                    ServiceID = "web",
                    PeerName = "other",
                },
            ],
        };

        var rewritten = Assert.Single(ImportRules.Rewritten("b", [claiming]));

        Assert.Equal("b", Assert.Single(rewritten.Checks).PeerName);
    }

    [Fact]
    public void Peer_at_its_virtual_IP_limit_keeps_its_addresses_and_gets_no_new_ones()
    {
        using (var transaction = _store.Begin(1))
        {
            transaction.SetSystemMetadata(new() { Key = FeatureFlags.VirtualIPs, Value = "true" });
            transaction.Commit();
        }

        var quota = new ImportQuota("b", addressesMax: 2);
        Import("web-proxy", BuildProxy("web"));
        Assert.Null(GetRejection("db"));
        Import("db-proxy", BuildProxy("db"));

        Assert.Equal("the peer has used 2 virtual addresses", GetRejection("third"));
        Assert.Null(GetRejection("web"));
        Assert.True(Admits(quota, "plain"));

        string? GetRejection(string name) =>
            quota.Admit(_store.View(), $"{name}-proxy", ImportRules.Rewritten("b", [BuildProxy(name)]));
    }

    internal static CheckServiceNode Instance(
        string node,
        string name,
        string? id = null,
        string status = HealthStatus.Passing
    ) =>
        new()
        {
            Node = new() { Name = node, Address = "10.0.0.1" },
            Service = new() { ID = id ?? name, Service = name },
            Checks =
            [
                new()
                {
                    CheckID = $"{id ?? name}:overall-check",
                    ServiceID = id ?? name,
                    Status = status,
                },
            ],
        };

    /// <summary>As the log does, through the encoding.</summary>
    internal static void Apply(StateStore store, ImportPlan plan)
    {
        foreach (var entry in plan.Entries)
        {
            using var transaction = store.Begin((ulong)store.View().Version.Number + 1);
            if (entry is RegisterRequest registration)
            {
                Assert.False(
                    transaction
                        .EnsureRegistration(WireRecords.Decode<RegisterRequest>(WireRecords.Encode(registration)))
                        .IsRejected
                );
            }
            else
            {
                transaction.Deregister((DeregisterRequest)entry);
            }

            transaction.Commit();
        }
    }

    private static CheckServiceNode BuildProxy(string name) =>
        Instance("n1", $"{name}-proxy") with
        {
            Service = new()
            {
                Kind = ServiceKinds.ConnectProxy,
                ID = $"{name}-proxy",
                Service = $"{name}-proxy",
                Proxy = new() { DestinationServiceName = name },
            },
        };

    private static CheckServiceNode OnLongNode(string name) =>
        Instance("n1", name) with
        {
            Node = new() { Name = "n1", Datacenter = new string('d', 10_000) },
        };

    private bool Admits(ImportQuota quota, string name, string status = HealthStatus.Passing) =>
        quota.Admit(_store.View(), name, ImportRules.Rewritten("b", [Instance("n1", name, status: status)])) is null;

    /// <returns>How many entries it took.</returns>
    private int Import(string name, params CheckServiceNode[] instances)
    {
        var plan = new ImportPlan(_store.View(), new ServiceKey(name, "b"), ImportRules.Rewritten("b", instances));
        Apply(_store, plan);
        return plan.Entries.Count;
    }
}
