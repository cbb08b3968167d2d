using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>Bug: the checks of each config entry read all routers, splitters and resolvers.</summary>
public sealed class EntryLinksTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Work_of_a_write_does_not_grow_with_unrelated_resolvers()
    {
        var allocated = Enumerable.Range(0, 500).Select(n => BytesToWrite(Redirect($"app{n}", $"other{n}"))).ToList();

        Assert.InRange(allocated[^1], 0, 2 * allocated[1]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    public void Change_is_checked_against_a_resolver_that_names_the_service(int targets)
    {
        var failovers = new SortedList<string, ResolverFailover>
        {
            ["*"] = new()
            {
                Targets =
                [
                    .. Enumerable.Range(0, targets).Select(static n => new FailoverTarget { Service = $"Db{n}" }),
                ],
            },
        };
        Assert.Null(
            Write(
                ConfigEntry.Create(
                    ConfigEntryKinds.ServiceResolver,
                    new ServiceResolver { Name = "web", Failover = failovers }
                )
            )
        );
        var http = ConfigEntry.Create(
            ConfigEntryKinds.ServiceDefaults,
            new ServiceDefaults { Name = "Db0", Protocol = "http" }
        );

        Assert.Contains("inconsistent protocols", Write(http), StringComparison.Ordinal);
        Assert.Null(Write(Redirect("web", "cache")));
        Assert.Null(Write(http));
    }

    /// <summary>Each splitter is added at the far end of the chain that it makes too deep.</summary>
    [Fact]
    public void Size_limit_covers_a_chain_that_is_many_steps_away_from_the_change()
    {
        for (var n = 0; n <= 110; n++)
        {
            Write(
                ConfigEntry.Create(
                    ConfigEntryKinds.ServiceDefaults,
                    new ServiceDefaults { Name = $"s{n}", Protocol = "http" }
                )
            );
        }

        var faults = Enumerable
            .Range(0, 110)
            .Select(static n => new ServiceSplitter
            {
                Name = $"s{n}",
                Splits = [new() { Weight = 100, Service = $"s{n + 1}" }],
            })
            .Select(it => Write(ConfigEntry.Create(ConfigEntryKinds.ServiceSplitter, it)));

        Assert.Contains("\"s0\"", faults.First(static it => it is not null), StringComparison.Ordinal);
    }

    [Fact]
    public void Services_that_lead_to_a_service_are_those_that_a_search_of_all_entries_finds()
    {
        var random = new Random(1);
        string Pick() => $"s{random.Next(12)}";
        Write(
            ConfigEntry.Create(
                ConfigEntryKinds.ProxyDefaults,
                new ProxyDefaults { Name = ProxyDefaults.Global, Protocol = "http" }
            )
        );
        var longest = 0;
        for (var step = 0; step < 300; step++)
        {
            // The store rejects the config entries that would close a cycle.
            _ = Write(random.Next(3) == 0 ? Route(Pick(), Pick()) : Redirect(Pick(), Pick()));
            var (entries, service) = (_state.Now.EntrySet(null).Value, Pick());
            IEnumerable<string> Naming(string kind, HashSet<string> names) =>
                entries
                    .ListKind(kind)
                    .Where(it => RoutingEntries.ServicesNamedBy(it).Any(names.Contains))
                    .Select(static it => it.Name);
            HashSet<string> expected = [service];
            for (var depth = 0; depth < 12; depth++)
            {
                expected.UnionWith([.. Naming(ConfigEntryKinds.ServiceResolver, expected)]);
            }

            expected.UnionWith([.. Naming(ConfigEntryKinds.ServiceRouter, expected)]);
            Assert.True(expected.SetEquals(RoutingEntries.ServicesLeadingTo(entries, service)), $"step {step}");
            longest = Math.Max(longest, expected.Count);
        }

        Assert.InRange(longest, 6, 12);
    }

    private static ConfigEntry Route(string name, string to) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceRouter,
            new ServiceRouter { Name = name, Routes = [new() { Destination = new() { Service = to } }] }
        );

    private static ConfigEntry Redirect(string name, string to) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceResolver,
            new ServiceResolver
            {
                Name = name,
                Redirect = new() { Service = to },
            }
        );

    private long BytesToWrite(ConfigEntry entry)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Null(Write(entry));
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    /// <summary>Makes the checks of the leader and then those of the log, and returns the first error.</summary>
    private string? Write(ConfigEntry entry) =>
        ChainLimits.ValidateSize(_state.Now.EntrySet(null).Value, entry, isDeleted: false)
        ?? _state.Apply(transaction => transaction.SetConfigEntry(entry)).Rejection;
}
