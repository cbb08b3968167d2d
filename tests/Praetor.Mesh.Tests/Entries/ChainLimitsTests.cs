using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Entries;

public sealed class ChainLimitsTests
{
    private static readonly ChainLimits Bounded = new(BoundsCost: true, HasConsulServers: false);

    /// <summary>Bug: only the result of a merge counted, so 50 KB of entries took every server seconds at each write.</summary>
    [Fact]
    public void Headers_that_a_merge_drops_count_for_the_size_of_a_chain()
    {
        var inner = Entry(
            "service-splitter",
            "b",
            $"'Splits':[{{'Weight':100,'RequestHeaders':{{'Remove':[{Times(20_000, "'a'")}]}}}}]"
        );
        var outer = Entry("service-splitter", "a", $"'Splits':[{Times(500, "{'Service':'b','RequestHeaders':{}}")}]");

        Assert.Contains(
            "is larger than",
            EntryChecks.FaultOfWrite(SetOf(AllHttp, inner), outer),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Costly_chain_bars_the_writes_that_it_depends_on_and_no_others()
    {
        var router = Entry(
            "service-router",
            "web",
            $"'Routes':[{string.Join(',', Enumerable.Range(0, 4000).Select(static n => $"{{'Destination':{{'Service':'s{n}'}}}}"))}]"
        );
        var intention = Entry("service-intentions", "web", "'Sources':[{'Name':'a','Action':'allow'}]");
        var stored = SetOf(AllHttp, router, intention);

        Assert.Null(EntryChecks.FaultOfWrite(SetOf(AllHttp), router));
        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.FaultOfWrite(SetOf(AllHttp), router, Bounded),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.FaultOfWrite(SetOf(AllHttp, router), intention, Bounded),
            StringComparison.Ordinal
        );
        Assert.Null(EntryChecks.FaultOfWrite(stored, Entry("service-defaults", "db"), Bounded));
        Assert.Null(EntryChecks.FaultOfWrite(stored, intention, Bounded));
    }

    /// <summary>The chain of web is two steps from the resolver, so the change itself is accepted.</summary>
    [Fact]
    public void Kept_result_of_a_chain_is_not_used_after_one_of_its_entries_has_changed()
    {
        ConfigEntry[] entries =
        [
            AllHttp,
            Entry("service-router", "web", "'Routes':[{'Destination':{'Service':'a'}}]"),
            Entry("service-resolver", "a", "'Redirect':{'Service':'b','ServiceSubset':'v'}"),
            Entry("service-intentions", "web", "'Sources':[{'Name':'a','Action':'allow'}]"),
        ];
        var other = Entry("service-defaults", "db");

        Assert.Null(
            EntryChecks.FaultOfWrite(SetOf([Entry("service-resolver", "b", "'Subsets':{'v':{}}"), .. entries]), other)
        );
        Assert.Contains(
            "does not have a subset",
            EntryChecks.FaultOfWrite(SetOf(entries), other),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Splitters_that_stop_Consul_are_refused_beside_it_and_listed()
    {
        var inner = Entry("service-splitter", "b", "'Splits':[{'Weight':100,'RequestHeaders':{'Add':{'h':'1'}}}]");
        var outer = Entry(
            "service-splitter",
            "a",
            "'Splits':[{'Weight':100,'Service':'b','RequestHeaders':{'Remove':['x']}}]"
        );

        Assert.Null(EntryChecks.FaultOfWrite(SetOf(AllHttp, inner), outer, Bounded));
        Assert.Contains(
            "would stop the servers of Consul",
            EntryChecks.FaultOfWrite(SetOf(AllHttp, inner), outer, new(BoundsCost: false, HasConsulServers: true)),
            StringComparison.Ordinal
        );
        Assert.Equal(["a"], EntryChecks.ChainsThatStopConsul(SetOf(AllHttp, inner, outer)));
    }

    private static string Times(int count, string element) => string.Join(',', Enumerable.Repeat(element, count));
}
