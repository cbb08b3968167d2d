using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Chains;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Chains;

/// <summary>
/// Rules and bounds of the compiler. The golden scenarios <c>discovery_chain*</c> compare whole chains with Consul's.
/// </summary>
public sealed class ChainCompilerTests
{
    private static readonly DiscoveryChainRequest Request = new() { Name = "s0", EvaluateInDatacenter = "dc1" };

    /// <summary>
    /// These two entries stop a server of Consul 1.16.4, at each start again: only the winning side has <c>Add</c>.
    /// </summary>
    [Fact]
    public void Nested_splits_join_their_weights_and_header_changes()
    {
        var chain = Compile(
            Request,
            AllHttp,
            Entry(
                "service-splitter",
                "s0",
                "'Splits':[{'Weight':66.67,'Service':'s1','RequestHeaders':{'Set':{'h':'outer'}},'ResponseHeaders':{'Set':{'h':'outer'}}},{'Weight':33.33}]"
            ),
            Entry(
                "service-splitter",
                "s1",
                "'Splits':[{'Weight':33.33,'RequestHeaders':{'Add':{'a':'1'},'Set':{'h':'inner'}},'ResponseHeaders':{'Set':{'h':'inner'}}},{'Weight':66.67,'Service':'s2'}]"
            )
        );

        var splits = chain.Nodes?[chain.StartNode].Splits ?? [];
        Assert.Equal([22.22f, 44.45f, 33.33f], splits.Select(static it => it.Weight));
        var joined = splits[0].Definition;
        Assert.Equal(
            ("1", "inner", "outer"),
            (joined?.RequestHeaders?.Add?["a"], joined?.RequestHeaders?.Set?["h"], joined?.ResponseHeaders?.Set?["h"])
        );
        Assert.DoesNotContain("splitter:s1.default.default", chain.Nodes?.Keys ?? []);
    }

    [Theory]
    [InlineData("service-resolver", "'Redirect':{'Service':'attic'}")]
    [InlineData("service-resolver", "'DefaultSubset':'a','Subsets':{'a':{'OnlyPassing':true}},'ConnectTimeout':'9s'")]
    [InlineData("service-defaults", "'MeshGateway':{'Mode':'local'}")]
    [InlineData("service-defaults", "'ExternalSNI':'archive.example'")]
    public void Failover_to_another_service_at_a_peer_ignores_local_entries_with_that_name(string kind, string fields)
    {
        var resolver = Entry(
            "service-resolver",
            "s0",
            "'Failover':{'*':{'Targets':[{'Service':'archive','Peer':'east'}]}}"
        );

        var chain = Compile(Request, resolver, Entry(kind, "archive", fields));

        Assert.Equal(WireRecords.Encode(Compile(Request, resolver)), WireRecords.Encode(chain));
    }

    [Fact]
    public void Chain_for_a_proxy_keeps_the_requested_spelling_behind_a_router() =>
        Assert.Equal(
            ["s0.default.default.dc1"],
            Compile(Request, AllHttp, Entry("service-router", "S0")).Targets?.Keys
        );

    [Fact]
    public void Failover_follows_redirects_and_default_subsets_but_no_further_failover()
    {
        var chain = Compile(
            Request,
            Entry(
                "service-resolver",
                "s0",
                "'Failover':{'*':{'Targets':[{'Datacenter':'dc1'},{'Service':'s1'},{'Peer':'p'}]}}"
            ),
            Entry("service-resolver", "s1", "'Redirect':{'Service':'s2','Datacenter':'dc2'}"),
            Entry(
                "service-resolver",
                "s2",
                "'DefaultSubset':'v1','Subsets':{'v1':{}},'Failover':{'*':{'Service':'s3'}}"
            )
        );

        Assert.Equal(
            ["v1.s2.default.default.dc2", "s0.default.default.external.p"],
            Assert.Single(chain.Nodes?.Values ?? []).Resolver?.Failover?.Targets ?? []
        );
        Assert.Equal(3, chain.Targets?.Count);
        Assert.Equal("v1.s2.default.dc2.internal.td", chain.Targets?["v1.s2.default.default.dc2"].Sni);
    }

    /// <summary>The values are those of Consul 1.16.4.</summary>
    [Theory]
    [InlineData("", 2500, "3e68bfcd")]
    [InlineData("tcp", 0, "96f2c150")]
    [InlineData("http", 5000, "")]
    public void Overrides_that_change_the_chain_give_the_hash_of_Consul(
        string protocol,
        int milliseconds,
        string hash
    ) =>
        Assert.Equal(
            hash,
            Compile(
                Request with
                {
                    OverrideProtocol = protocol,
                    OverrideConnectTimeout = GoDuration.FromMilliseconds(milliseconds),
                },
                AllHttp
            ).CustomizationHash
        );

    [Fact]
    public void Cycle_of_splitters_is_named_from_the_start() =>
        Assert.Equal(
            "detected circular reference: [router:s0.default.default -> splitter:s0.default.default -> splitter:s1.default.default -> splitter:s0.default.default]",
            Validate([
                Entry("service-router", "s0"),
                .. Splitters(1, "{'Weight':100,'Service':'NEXT'}"),
                Entry("service-splitter", "s1", "'Splits':[{'Service':'s0'}]"),
            ])
        );

    [Fact]
    public void Splitters_nest_up_to_the_bound()
    {
        const string Split = "{'Weight':100,'Service':'NEXT'}";
        Assert.Null(Validate(Splitters(SizeLimits.DiscoveryChains.SplitterDepth, Split)));
        Assert.Equal(
            "discovery chain \"s0\" nests more than 100 splitters",
            Validate(Splitters(SizeLimits.DiscoveryChains.SplitterDepth + 1, Split))
        );
    }

    [Fact]
    public void Splitters_that_double_at_each_level_stop_at_the_size_limit() =>
        Assert.Equal(
            $"discovery chain \"s0\" is larger than {SizeLimits.DiscoveryChains.Bytes} bytes",
            Validate(
                Splitters(
                    60,
                    "{'Weight':50,'Service':'NEXT','RequestHeaders':{'Set':{'h':'"
                        + new string('x', 1000)
                        + "'}}},{'Weight':50,'Service':'NEXT'}"
                )
            )
        );

    private static IEnumerable<ConfigEntry> Splitters(int count, string splits) =>
        Enumerable
            .Range(0, count)
            .Select(at =>
                Entry(
                    "service-splitter",
                    $"s{at}",
                    $"'Splits':[{splits.Replace("NEXT", $"s{at + 1}", StringComparison.Ordinal)}]"
                )
            );

    private static string? Validate(IEnumerable<ConfigEntry> entries) =>
        ChainCompiler.TryCompile(BuildSet(entries.Append(AllHttp)), Request, "td", out _, out var fault) ? null : fault;

    private static DiscoveryChain Compile(DiscoveryChainRequest request, params ConfigEntry[] entries)
    {
        Assert.True(ChainCompiler.TryCompile(BuildSet(entries), request, "td", out var chain, out var fault), fault);
        return chain;
    }
}
