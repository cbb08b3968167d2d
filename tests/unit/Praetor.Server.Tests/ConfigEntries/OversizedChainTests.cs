using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.ConfigEntries;

/// <summary>
/// Bug: the limits of the chain compiler were checked while the log was applied, so servers dropped config entries of a
/// Consul leader.
/// </summary>
public sealed class OversizedChainTests
{
    private readonly StateStore _store = new();
    private ulong _index;

    public OversizedChainTests()
    {
        var defaults = GoJson.Decode<ProxyDefaults>("""{"Name":"global","Config":{"protocol":"http"}}"""u8.ToArray());
        Assert.True(Apply(ProxyProtocol.Filled(ConfigEntry.Create(ConfigEntryKinds.ProxyDefaults, defaults))));
    }

    private EntryLimits Leader => new(_store.View().EntrySet(null).Value, isLimited: false, mayReachConsul: false);

    [Theory]
    [InlineData(101, 1, "nests more than 100 splitters")]
    [InlineData(60, 2, "is larger than 8388608 bytes")]
    public void Oversized_nested_splitters_fail_leader_validation_but_are_applied_if_already_committed(
        int depth,
        int width,
        string error
    )
    {
        // The splitter in the middle comes last, so that no chain is too deep before.
        for (var level = 0; level < depth; level++)
        {
            Assert.True(level == 5 || Apply(Splitter(level, next: level + 1, width)));
        }

        var last = Splitter(5, next: 6, width);

        Assert.Equal($"discovery chain \"s0\" {error}", Leader.Validate(last)?.Text);
        Assert.True(Apply(last));
        Assert.True(Apply(Router(1)));
        Assert.Null(Leader.ValidateDeletion(last));
    }

    [Theory]
    [InlineData(1000, null)]
    [InlineData(12_000, "discovery chain \"web\" is larger than 8388608 bytes")]
    public void Committed_router_is_applied_even_if_leader_validation_would_reject_it(int routes, string? error)
    {
        Assert.Equal(error, Leader.Validate(Router(routes))?.Text);
        Assert.True(Apply(Router(routes)));
        Assert.Null(Leader.Validate(Splitter(-1, next: -2, width: 1)));
    }

    [Fact]
    public void Committed_entry_is_still_rejected_for_a_cycle_beyond_the_depth_limit()
    {
        for (var level = 0; level < 150; level++)
        {
            Assert.True(Apply(Splitter(level, next: level + 1, width: 1)));
        }

        Assert.False(Apply(Splitter(150, next: 0, width: 1)));
    }

    private static ConfigEntry Splitter(int level, int next, int width)
    {
        var split = new ServiceSplit { Service = $"s{next}", Weight = 100f / width };
        return ConfigEntry.Create(
            ConfigEntryKinds.ServiceSplitter,
            new ServiceSplitter { Name = $"s{level}", Splits = [.. Enumerable.Repeat(split, width)] }
        );
    }

    private static ConfigEntry Router(int count)
    {
        var routes = Enumerable
            .Range(0, count)
            .Select(static it => new ServiceRoute { Destination = new() { Service = $"s{it}" } });
        return ConfigEntry.Create(
            ConfigEntryKinds.ServiceRouter,
            new ServiceRouter { Name = "web", Routes = [.. routes] }
        );
    }

    private bool Apply(ConfigEntry entry)
    {
        using var transaction = _store.Begin(++_index);
        transaction.SetConfigEntry(entry);
        transaction.Commit();
        return _store.View().ConfigEntry(null, entry.Kind, entry.Name).Value is not null;
    }
}
