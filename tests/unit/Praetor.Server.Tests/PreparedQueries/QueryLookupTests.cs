using Praetor.Acl.Authorizer;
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

    [Fact]
    public void Limit_takes_a_fair_sample_of_the_matching_instances()
    {
        using (var transaction = _store.Begin(1))
        {
            foreach (var n in Enumerable.Range(0, 20))
            {
                transaction.EnsureRegistration(
                    new()
                    {
                        Node = $"n{n}",
                        Address = "10.0.0.1",
                        Service = new()
                        {
                            ID = "web",
                            Service = "web",
                            Port = n,
                            Tags = [$"v{n % 2}"],
                        },
                    }
                );
            }

            transaction.Commit();
        }

        var samples = Enumerable.Range(0, 1000).Select(_ => Execute(limit: 3)).ToList();

        Assert.All(samples, static it => Assert.Equal(3, it.Distinct().Count()));
        Assert.All(
            samples.SelectMany(static it => it).CountBy(static it => it),
            static it => Assert.InRange(it.Value, 240, 360)
        );
        Assert.Equal(Enumerable.Range(0, 10).Select(static n => 2 * n), Execute(limit: 0).Order());

        List<int> Execute(int limit)
        {
            var query = new PreparedQuery
            {
                Service = new() { Service = "web", Tags = ["v0"] },
            };
            return
            [
                .. _lookup
                    .Execute(_store.View(), query, connect: false, Authorizer.ManageAll, limit)
                    .Nodes!.Select(static it => it.Service!.Port),
            ];
        }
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
