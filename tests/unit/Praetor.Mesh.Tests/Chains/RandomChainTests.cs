using CsCheck;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Chains;

/// <summary>
/// Goal: no stored entry stops a server, which compiles chains while it applies the log. Method: random entries over a
/// few names, most of which validation would reject. Nothing may throw, and a chain that compiles must have every node
/// and target that it refers to.
/// </summary>
public sealed class RandomChainTests
{
    // The subset v of a and the service v.a have the same target ID.
    private static readonly Gen<string> Service = Gen.OneOf("a", "b", "c", "A", "v.a");
    private static readonly Gen<string> Subset = Gen.OneOf("", "", "", "v", "w");

    private static readonly Gen<FailoverTarget> Target = Gen.Select(
        Gen.OneOf(Service, Gen.Const("")),
        Subset,
        Gen.OneOf("", "", "dc2"),
        Gen.OneOf("", "", "p"),
        static (service, subset, datacenter, peer) =>
            new FailoverTarget
            {
                Service = service,
                ServiceSubset = subset,
                Datacenter = datacenter,
                Peer = peer,
            }
    );

    private static readonly Gen<HeaderChanges?> Headers = Gen.OneOf<HeaderChanges?>(
        null,
        new HeaderChanges(),
        new HeaderChanges { Remove = ["h"] },
        new HeaderChanges { Add = Map("h", "1") },
        new HeaderChanges { Set = Map("h", "2") }
    );

    private static readonly Gen<ServiceSplit> Split = Gen.Select(
        Target,
        Gen.OneOf(0f, 50f, 33.33f, -1f, 1e16f),
        Headers,
        Headers,
        static (target, weight, request, response) =>
            new ServiceSplit
            {
                Service = target.Service,
                ServiceSubset = target.ServiceSubset,
                Weight = weight,
                RequestHeaders = request,
                ResponseHeaders = response,
            }
    );

    private static readonly Gen<ConfigEntry> AnyEntry = Gen.OneOf(
        Gen.Select(
            Service,
            Split.List[0, 3],
            static (name, splits) =>
                ConfigEntry.Create(
                    ConfigEntryKinds.ServiceSplitter,
                    new ServiceSplitter { Name = name, Splits = splits }
                )
        ),
        Gen.Select(Service, Target.List[0, 3], BuildRouter),
        Gen.Select(Service, Subset, Target.List[0, 3], Gen.Bool, BuildResolver),
        Gen.Select(
            Service,
            Gen.OneOf("'Protocol':''", "'Protocol':'http'", "'Protocol':'http','ExternalSNI':'x'"),
            static (name, fields) => Entry("service-defaults", name, fields)
        )
    );

    [Fact]
    public void Compiler_and_checks_throw_no_exception_for_random_config_entries()
    {
        var exported = Entry("exported-services", "default", "'Services':[{'Name':'*','Consumers':[{'Peer':'p'}]}]");
        var routed = 0;
        Gen.Select(AnyEntry.List[1, 8], Gen.OneOf("", "", "tcp", "grpc"))
            .Sample(
                (stored, protocol) =>
                {
                    var entries = BuildSet([.. stored, AllHttp, exported]);
                    EntryChecks.ValidateWrite(entries, stored[^1]);
                    EntryChecks.ValidateDeletion(entries, stored[0]);
                    var request = new DiscoveryChainRequest
                    {
                        Name = stored[0].Name,
                        EvaluateInDatacenter = "dc1",
                        OverrideProtocol = protocol,
                    };
                    if (ChainCompiler.TryCompile(entries, request, "td", out var chain, out _))
                    {
                        AssertComplete(chain);
                        routed += chain.Nodes?.Count > 1 ? 1 : 0;
                    }
                },
                iter: 2000,
                threads: 1
            );
        Assert.True(routed > 20, $"Only {routed} chains had more than one node.");
    }

    private static void AssertComplete(DiscoveryChain chain)
    {
        Assert.NotNull(chain.Nodes);
        Assert.NotNull(chain.Targets);
        var nodes = chain.Nodes.Values;
        var afterSplits = nodes.SelectMany(static node => node.Splits ?? []).Select(static it => it.NextNode).ToList();
        var afterRoutes = nodes.SelectMany(static node => node.Routes ?? []).Select(static it => it.NextNode);
        var targets = nodes
            .Select(static node => node.Resolver)
            .OfType<ChainResolver>()
            .SelectMany(static it => (it.Failover?.Targets ?? []).Append(it.Target));

        Assert.Equal(
            chain.Nodes.Keys,
            afterSplits.Concat(afterRoutes).Append(chain.StartNode).Distinct().Order(StringComparer.Ordinal)
        );
        Assert.Equal(chain.Targets.Keys, targets.Distinct().Order(StringComparer.Ordinal));
        Assert.All(afterSplits, key => Assert.NotNull(chain.Nodes[key].Resolver));
        Assert.NotEmpty(GoJson.Encode(chain, GoJson.Compact).ToArray());
    }

    private static ConfigEntry BuildRouter(string name, List<FailoverTarget> targets) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceRouter,
            new ServiceRouter
            {
                Name = name,
                Routes = targets.ConvertAll(static it => new ServiceRoute
                {
                    Destination =
                        it.Service.Length == 0
                            ? null
                            : new()
                            {
                                Service = it.Service,
                                ServiceSubset = it.ServiceSubset,
                                Partition = it.Peer,
                            },
                }),
            }
        );

    private static ConfigEntry BuildResolver(
        string name,
        string defaultSubset,
        List<FailoverTarget> targets,
        bool redirects
    ) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceResolver,
            new ServiceResolver
            {
                Name = name,
                DefaultSubset = defaultSubset,
                Subsets = Map("v", ServiceSubset.Empty),
                Redirect =
                    redirects && targets is [var to, ..]
                        ? new()
                        {
                            Service = to.Service,
                            ServiceSubset = to.ServiceSubset,
                            Datacenter = to.Datacenter,
                            Peer = to.Peer,
                        }
                        : null,
                Failover = Map("*", new ResolverFailover { Targets = targets }),
            }
        );

    private static Dictionary<string, T> Map<T>(string key, T value) => new(StringComparer.Ordinal) { [key] = value };
}
