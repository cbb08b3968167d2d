using Praetor.Model.PreparedQueries;
using Praetor.Server.PreparedQueries;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.PreparedQueries;

public sealed class QueryLookupTests
{
    private const long CompiledBytesMin = 100_000;

    private readonly StateStore _store = new();
    private readonly QueryLookup _lookup = new(RunningServer.Settings, new Random(1));

    [Theory]
    [InlineData("dc1", "b")]
    [InlineData("dc2", "a")]
    public void Source_node_comes_first_only_in_its_own_datacenter(string datacenter, string first)
    {
        var sorted = _lookup.NearestFirst(
            _store.View(),
            new() { Nodes = [new() { Node = new() { Name = "a" } }, new() { Node = new() { Name = "b" } }] },
            new(),
            new()
            {
                Source = new() { Datacenter = datacenter, Node = "b" },
            }
        );

        Assert.Equal(first, sorted.Nodes?[0].Node?.Name);
    }

    /// <summary>Bug: each template of 500 bytes that had been executed kept half a megabyte.</summary>
    [Fact]
    public void Cache_of_compiled_templates_has_a_size_limit()
    {
        Store(1);
        MeasureLookupAllocations(1);
        Assert.InRange(MeasureLookupAllocations(1), 0, CompiledBytesMin);

        for (var number = 2U; number < 40; number++)
        {
            Store(number);
            MeasureLookupAllocations(number);
        }

        Assert.InRange(MeasureLookupAllocations(1), CompiledBytesMin, long.MaxValue);
    }

    private void Store(uint number)
    {
        using var transaction = _store.Begin(number);
        transaction.SetPreparedQuery(
            new PreparedQuery
            {
                ID = $"00000000-0000-0000-0000-{number:x12}",
                Name = $"q{number}-",
                Template = new()
                {
                    Type = QueryTemplateOptions.NamePrefixMatch,
                    Regexp = string.Concat(Enumerable.Repeat(@"[\pL0]", 60)),
                },
            }
        );
        transaction.Commit();
    }

    private long MeasureLookupAllocations(uint number)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Null(_lookup.Find(_store.View(), new() { QueryIDOrName = $"q{number}-" }).Error);
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
