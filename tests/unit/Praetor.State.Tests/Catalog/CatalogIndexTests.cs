using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>Compares the queries that use an index or a remembered total with a plain filter of all records.</summary>
public sealed class CatalogIndexTests
{
    private static readonly string[] Services = ["web", "Web", "db", "cache", "web-2"];

    private readonly StateStoreTesting _state = new();

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "")]
    [InlineData(3, "east")]
    public void Queries_equal_a_filter_of_all_records(int seed, string peer)
    {
        var random = new Random(seed);
        for (var step = 0; step < 1500; step++)
        {
            Change(random, random.Next(4) == 0 ? "" : peer);
            if (step % 25 == 0)
            {
                CompareByMeta(peer, GenerateMeta(random, pairs: random.Next(3)));
                CompareNames(peer);
            }
        }
    }

    [Fact]
    public void Work_of_a_query_by_node_metadata_does_not_grow_with_other_nodes()
    {
        var meta = WireMap.FromArrays<string>(["host", "zone"], ["n0", "a"]);
        var allocated = new List<long>();
        for (var n = 0; n < 1000; n++)
        {
            Register($"n{n}", "", WireMap.FromArrays<string>(["host", "zone"], [$"n{n}", "a"]), "web");
            var before = GC.GetAllocatedBytesForCurrentThread();
            Assert.Single(_state.Now.Nodes(null, "", meta).Value);
            Assert.Single(_state.Now.ChecksInState(null, HealthStatus.Any, "", meta).Value);
            Assert.Single(_state.Now.FilterServices("", meta, static _ => true));
            allocated.Add(GC.GetAllocatedBytesForCurrentThread() - before);
        }

        Assert.InRange(allocated[^1], 0, 2 * allocated[10]);
    }

    /// <summary>Bug: the index got the same key twice, which ended the server. The hash differs in each process.</summary>
    [Fact]
    public void Node_whose_pairs_have_the_same_hash_is_found_by_each_pair()
    {
        var byHash = new Dictionary<int, string>();
        var second = Enumerable
            .Range(0, int.MaxValue)
            .Select(static n => $"k{n}")
            .First(it => !byHash.TryAdd(HashCode.Combine(it, "v"), it));
        string[] keys = [byHash[HashCode.Combine(second, "v")], second];

        Register("n", "", WireMap.FromArrays<string>([.. keys], ["v", "v"]), "web");

        Assert.All(
            keys,
            key => Assert.Single(_state.Now.Nodes(null, "", WireMap.FromArrays<string>([key], ["v"])).Value)
        );
    }

    private void Change(Random random, string peer)
    {
        var node = $"{(random.Next(9) == 0 ? 'N' : 'n')}{random.Next(200)}";
        if (random.Next(8) == 0)
        {
            _state.Apply(it => it.DeleteNode(node, peer));
            return;
        }

        var meta = GenerateMeta(random, pairs: node == "n7" && random.Next(2) == 0 ? 100 : 2);
        Register(node, peer, meta, Services[random.Next(Services.Length)], random.Next(12));
    }

    private void Register(string node, string peer, WireMap<string> meta, string service, int variant = 1) =>
        Assert.False(
            _state
                .Apply(it =>
                    it.EnsureRegistration(
                        new RegisterRequest
                        {
                            Node = node,
                            Address = "10.0.0.1",
                            PeerName = peer,
                            NodeMeta = meta,
                            Service = new()
                            {
                                ID = $"s{variant % 3}",
                                Service = service,
                                PeerName = peer,
                                Tags = [$"t{variant}"],
                                Kind = variant == 0 ? ServiceKinds.MeshGateway : ServiceKinds.Typical,
                            },
                            Check = new()
                            {
                                CheckID = $"c{variant % 3}",
                                ServiceID = $"s{variant % 3}",
                                PeerName = peer,
                                Status = variant % 2 == 0 ? HealthStatus.Critical : HealthStatus.Passing,
                            },
                        }
                    )
                )
                .IsRejected
        );

    private static WireMap<string> GenerateMeta(Random random, int pairs) =>
        WireMap.From(
            Enumerable
                .Range(0, pairs)
                .Select(at => KeyValuePair.Create($"k{at}", $"{"vV"[random.Next(2)]}{random.Next(at == 0 ? 2 : 10)}"))
        );

    private void CompareByMeta(string peer, WireMap<string> meta)
    {
        var view = _state.Now;
        var web = new ServiceKey("web", peer);
        Assert.Equal(view.Nodes(null, peer).Value.Where(it => IsOn(it.Name)), view.Nodes(null, peer, meta).Value);
        Assert.Equal(
            view.CheckServiceNodes(null, web).Value.Where(it => IsOn(it.Node!.Name)),
            view.CheckServiceNodes(null, web, meta).Value
        );
        Assert.Equal(
            view.ServiceNodes(null, web).Value.Where(it => IsOn(it.Node)),
            view.ServiceNodes(null, web, meta).Value
        );
        Assert.Equal(
            view.ServiceChecks(null, web).Value.Where(it => IsOn(it.Node)),
            view.ServiceChecks(null, web, meta).Value
        );
        Assert.All(
            [HealthStatus.Any, HealthStatus.Critical],
            status =>
                Assert.Equal(
                    view.ChecksInState(null, status, peer).Value.Where(it => IsOn(it.Node)),
                    view.ChecksInState(null, status, peer, meta).Value
                )
        );
        Assert.Equal(
            ListTags(view.AllInstances(null, peer).Value.Where(it => IsOn(it.Node!.Name))),
            Format(view.FilterServices(peer, meta, static _ => true))
        );

        bool IsOn(string node) => meta.All(view.FindNodeByName(node, peer)!.Meta!.Contains);
    }

    private void CompareNames(string peer)
    {
        var view = _state.Now;
        Assert.Equal(ListTags(view.AllInstances(null, peer).Value), Format(view.Services(null, peer).Value));
        List<NodeService> own = [.. view.AllInstances(null, "").Value.Select(static it => it.Service!)];
        var gateways = own.Count(static it => it.Kind == ServiceKinds.MeshGateway);
        var usage = view.Usage(null).Value;
        Assert.Equal(
            (
                view.Nodes(null, "").Value.Count,
                own.DistinctBy(static it => it.Service).Count(),
                own.Count,
                own.Count - gateways,
                gateways,
                gateways
            ),
            (
                usage.Nodes,
                usage.Services,
                usage.ServiceInstances,
                usage.BillableServiceInstances,
                usage.ConnectServiceInstances![ServiceKinds.MeshGateway],
                view.CountProxies()
            )
        );
    }

    private static IEnumerable<string> ListTags(IEnumerable<CheckServiceNode> instances) =>
        instances
            .GroupBy(static it => it.Service!.Service)
            .OrderBy(static it => it.Key, StringComparer.Ordinal)
            .Select(static it =>
                $"{it.Key}: {string.Join(' ', it.SelectMany(static one => one.Service!.Tags!).Distinct().Order(StringComparer.Ordinal))}"
            );

    private static IEnumerable<string> Format(WireMap<IReadOnlyList<string>?> services) =>
        services.Select(static it => $"{it.Key}: {string.Join(' ', it.Value!)}");
}
