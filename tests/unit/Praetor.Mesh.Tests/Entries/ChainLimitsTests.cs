using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Entries;

public sealed class ChainLimitsTests
{
    private static readonly ChainLimits Bounded = new(BoundsCost: true, HasConsulServers: false);

    private static readonly ConfigEntry Large = Entry(
        "service-resolver",
        "large",
        $"'LoadBalancer':{{'Policy':'maglev','HashPolicies':[{{'Field':'header','FieldValue':'{new string('x', 400_000)}'}}]}}"
    );

    [Fact]
    public void Validation_with_limits_matches_a_proposed_config_entry_regardless_of_case()
    {
        var stored = BuildSet(
            AllHttp,
            Entry("service-defaults", "db", "'Protocol':'tcp'"),
            Entry("service-router", "Web")
        );
        var splitter = Entry("service-splitter", "web", "'Splits':[{'Weight':100,'Service':'db'}]");

        Assert.Contains(
            "inconsistent protocols",
            EntryChecks.ValidateWrite(stored, splitter, Bounded),
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// Bug: only the result of a merge counted, so 50 KB of entries took every server seconds at each write.
    /// </summary>
    [Fact]
    public void Headers_dropped_when_splitters_merge_still_count_toward_the_chain_size()
    {
        var inner = Entry(
            "service-splitter",
            "b",
            $"'Splits':[{{'Weight':100,'RequestHeaders':{{'Remove':[{Times(20_000, "'a'")}]}}}}]"
        );
        var outer = Entry("service-splitter", "a", $"'Splits':[{Times(500, "{'Service':'b','RequestHeaders':{}}")}]");

        Assert.Contains(
            "is larger than",
            ChainLimits.ValidateSize(BuildSet(AllHttp, inner), outer, isDeleted: false),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Costly_chain_blocks_only_the_changes_that_enlarge_it()
    {
        var router = Entry(
            "service-router",
            "web",
            $"'Routes':[{string.Join(',', Enumerable.Range(0, 4000).Select(static n => $"{{'Destination':{{'Service':'s{n}'}}}}"))}]"
        );
        var intention = Entry("service-intentions", "web", "'Sources':[{'Name':'a','Action':'allow'}]");
        var stored = BuildSet(AllHttp, router, intention);

        Assert.Null(EntryChecks.ValidateWrite(BuildSet(AllHttp), router));
        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.ValidateWrite(BuildSet(AllHttp), router, Bounded),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.ValidateWrite(
                stored,
                Entry("service-resolver", "s1", "'Redirect':{'Datacenter':'dc2'}"),
                Bounded
            ),
            StringComparison.Ordinal
        );
        Assert.Null(EntryChecks.ValidateWrite(stored, Entry("service-defaults", "db"), Bounded));
        Assert.Null(EntryChecks.ValidateWrite(stored, intention, Bounded));
    }

    /// <summary>
    /// Bug: targets that equal their own resolver's did not count, and neither did deletions: all writes stopped for 20
    /// s.
    /// </summary>
    [Fact]
    public void Deleting_a_splitter_needs_mesh_write_if_it_activates_an_oversized_failover()
    {
        var splitter = Entry("service-splitter", "a", "'Splits':[{'Weight':100,'Service':'b'}]");
        var stored = BuildSet(
            AllHttp,
            splitter,
            Entry("service-resolver", "a", $"'Redirect':{{'Service':'b','Datacenter':'{new string('d', 1000)}'}}"),
            Entry("service-resolver", "b", $"'Failover':{{'*':{{'Targets':[{Times(3000, "{'Service':'b'}")}]}}}}")
        );

        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.ValidateDeletion(stored, splitter, Bounded),
            StringComparison.Ordinal
        );
    }

    /// <summary>Bug: 450 KB of entries gave a chain of 200 MB.</summary>
    [Fact]
    public void Load_balancer_counts_for_each_splitter_that_repeats_it()
    {
        string[] spellings = ["abc", "abC", "aBc", "aBC", "Abc", "AbC"];
        var routes = string.Join(',', spellings.Select(static name => $"{{'Destination':{{'Service':'{name}'}}}}"));
        var stored = BuildSet(
            AllHttp,
            Large,
            Entry("service-splitter", "abc", "'Splits':[{'Weight':100,'Service':'large'}]")
        );

        Assert.EndsWith(
            "needs mesh:write",
            EntryChecks.ValidateWrite(stored, Entry("service-router", "web", $"'Routes':[{routes}]"), Bounded),
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// Bug: chains were added one by one without a limit, and a write of proxy-defaults compiled all of them.
    /// </summary>
    [Fact]
    public void Large_chains_are_limited_in_total_and_leave_room_for_small_ones()
    {
        List<ConfigEntry> redirects = [.. Enumerable.Range(0, 100).Select(static n => Redirect($"r{n}", to: "large"))];
        var stored = BuildSet([Large, .. redirects]);

        Assert.Contains(
            "in sum",
            EntryChecks.ValidateWrite(stored, Redirect("web", to: "large"), Bounded),
            StringComparison.Ordinal
        );
        Assert.Null(EntryChecks.ValidateWrite(stored, Redirect("web", to: "small"), Bounded));
        Assert.Null(EntryChecks.ValidateDeletion(stored, redirects[0], Bounded));
    }

    [Fact]
    public void Config_entries_that_many_exported_services_share_are_traversed_once()
    {
        var exports = Entry("exported-services", "default", "'Services':[{'Name':'*','Consumers':[{'Peer':'p'}]}]");
        var stored = BuildSet(
            Enumerable
                .Range(0, 200)
                .Select(static n => Entry("service-resolver", $"s{n}", $"'Failover':{{'*':{{'Service':'s{n + 1}'}}}}"))
        );
        var lookups = 0;
        var counting = new EntrySet(
            (kind, name) =>
            {
                lookups++;
                return stored.Find(kind, name);
            },
            stored.ListKind
        );

        Assert.Null(EntryChecks.ValidateWrite(counting, exports));
        Assert.InRange(lookups, 200, 200 * 10);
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
            EntryChecks.ValidateWrite(
                BuildSet([Entry("service-resolver", "b", "'Subsets':{'v':{}}"), .. entries]),
                other
            )
        );
        Assert.Contains(
            "does not have a subset",
            EntryChecks.ValidateWrite(BuildSet(entries), other),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Splitters_that_crash_Consul_are_reported_and_are_rejected_in_a_mixed_cluster()
    {
        var inner = Entry("service-splitter", "b", "'Splits':[{'Weight':100,'RequestHeaders':{'Add':{'h':'1'}}}]");
        var outer = Entry(
            "service-splitter",
            "a",
            "'Splits':[{'Weight':100,'Service':'b','RequestHeaders':{'Remove':['x']}}]"
        );

        Assert.Null(EntryChecks.ValidateWrite(BuildSet(AllHttp, inner), outer, Bounded));
        Assert.Contains(
            "would crash the Consul servers",
            EntryChecks.ValidateWrite(BuildSet(AllHttp, inner), outer, new(BoundsCost: false, HasConsulServers: true)),
            StringComparison.Ordinal
        );
        Assert.Equal(["a"], EntryChecks.ChainsThatStopConsul(BuildSet(AllHttp, inner, outer)));
    }

    [Fact]
    public void Committed_splitters_of_any_depth_do_not_overflow_the_stack()
    {
        var splitters = Enumerable
            .Range(0, 30_000)
            .Select(static n =>
                Entry("service-splitter", $"s{n}", $"'Splits':[{Times(2, $"{{'Weight':50,'Service':'s{n + 1}'}}")}]")
            )
            .ToDictionary(static it => it.Name);
        var others = BuildSet(AllHttp);
        var stored = new EntrySet(
            (kind, name) => kind == "service-splitter" ? splitters.GetValueOrDefault(name) : others.Find(kind, name),
            others.ListKind
        );

        Assert.Null(EntryChecks.ValidateWrite(stored, splitters["s0"]));
    }

    private static ConfigEntry Redirect(string service, string to) =>
        Entry("service-resolver", service, $"'Redirect':{{'Service':'{to}'}}");

    private static string Times(int count, string element) => string.Join(',', Enumerable.Repeat(element, count));
}
