using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.State.Watches;
using Xunit;

namespace Praetor.State.Tests.Catalog;

public sealed class CatalogTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Registering_the_same_again_moves_no_index_and_wakes_no_query()
    {
        _state.Register("n", "web", check: "c");
        using var watch = new WatchSet();
        var now = _state.Now;
        now.CheckServiceNodes(watch, ServiceKey.Local("web"));
        now.Nodes(watch, peer: "");
        now.Services(watch, peer: "");
        now.NodeChecks(watch, "n", peer: "");
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("n", "web", check: "c");
        Assert.False(watch.Changed.IsCompleted);
        Assert.Equal(
            (1UL, 1UL),
            (_state.Now.Nodes(null, peer: "").Index, _state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Index)
        );
    }

    [Fact]
    public void Proxies_are_counted_by_instance_as_they_come_and_go()
    {
        _state.Register("n", "web");
        foreach (var id in (string[])["a", "b", "c"])
        {
            var gateway = new NodeService
            {
                ID = id,
                Service = "web",
                Kind = ServiceKinds.MeshGateway,
            };
            _state.Apply(it => it.EnsureService("n", gateway));
        }

        _state.Register("n", "web", id: "c");

        Assert.Equal(2, _state.Now.CountProxies());
    }

    [Fact]
    public void A_health_query_wakes_for_its_service_only()
    {
        _state.Register("n", "web", check: "web-check");
        _state.Register("n", "db", check: "db-check");
        _state.Register("m", "db");
        using var watch = new WatchSet();
        Assert.Equal(1UL, _state.Now.CheckServiceNodes(watch, ServiceKey.Local("WEB")).Index);
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("n", "db", check: "db-check", status: HealthStatus.Critical);
        _state.Register("m", check: "node-check");
        _state.Register("m", "webby");
        _state.Apply(transaction => transaction.DeleteNode("m", peer: ""));
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("n", check: "node-check", status: HealthStatus.Warning);
        Assert.True(watch.Changed.IsCompletedSuccessfully);
        var (index, instances) = _state.Now.CheckServiceNodes(null, ServiceKey.Local("web"));
        Assert.Equal(_state.Index, index);
        Assert.Equal(["node-check", "web-check"], Assert.Single(instances).Checks!.Select(check => check.CheckID));
    }

    [Fact]
    public void Readers_get_the_same_list_until_an_instance_in_it_changes()
    {
        _state.Register("n", "web", check: "c");
        _state.Register("m", "web", check: "c");
        var before = (InstanceList)_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value;
        _state.Register("n", "db");
        Assert.Same(before, _state.Now.CheckServiceNodes(null, ServiceKey.Local("WEB")).Value);
        Assert.Same(before, before.Passing);

        _state.Register("n", "web", check: "c", status: HealthStatus.Warning);
        var after = (InstanceList)_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value;
        Assert.Equal(2, after.Count);
        Assert.Equal(["m"], after.Passing.Select(static instance => instance.Node?.Name));
        Assert.Same(after.Passing, after.Passing);
        Assert.Same(after, after.NotCritical);
        Assert.Equal(2, before.Passing.Count);

        _state.Apply(transaction => transaction.DeleteNode("m", peer: ""));
        _state.Apply(transaction => transaction.DeleteNode("n", peer: ""));
        Assert.Empty(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value);
    }

    [Fact]
    public void Instances_are_found_by_their_own_address()
    {
        _state.Register("n", "web");
        _state.Apply(transaction =>
            transaction.EnsureRegistration(
                new RegisterRequest
                {
                    Node = "n",
                    Address = "10.0.0.1",
                    Service = new NodeService
                    {
                        Service = "db",
                        ID = "db1",
                        Address = "10.9.0.2",
                    },
                }
            )
        );
        var (index, instances) = _state.Now.ServiceNodesAt(null, "10.9.0.2", peer: "");
        Assert.Equal(_state.Index, index);
        Assert.Equal("db1", Assert.Single(instances).ServiceID);
        Assert.Empty(_state.Now.ServiceNodesAt(null, "10.0.0.1", peer: "").Value);
    }

    [Fact]
    public void A_node_is_found_by_its_address_however_that_is_written()
    {
        Ensure("b", "2001:DB8:0::1");
        Ensure("a", "10.0.0.1");
        Ensure("c", "www.Example.org");

        Assert.Equal("b", _state.Now.NodeWithAddress("2001:db8::1")?.Name);
        Assert.Equal("c", _state.Now.NodeWithAddress("WWW.example.org")?.Name);
        Ensure("a", "10.0.0.2");
        Assert.Null(_state.Now.NodeWithAddress("10.0.0.1"));
        Assert.Equal("a", _state.Now.NodeWithAddress("10.0.0.2")?.Name);

        void Ensure(string name, string address) =>
            _state.Apply(transaction => transaction.EnsureNode(new Node { Name = name, Address = address }));
    }

    [Fact]
    public void An_instance_is_the_same_object_until_one_of_its_parts_changes()
    {
        _state.Register("n", "web", check: "c");
        var before = Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value);
        _state.Register("n", "db");
        Assert.Same(before, Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value));
        _state.Register("n", "web", check: "c", status: HealthStatus.Warning);
        Assert.NotSame(before, Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value));
    }

    [Fact]
    public void Missing_service_has_the_index_of_the_last_service_removal_or_else_of_the_tables()
    {
        _state.Register("n", "web", check: "c");
        _state.Register("n", "web", check: "c", status: HealthStatus.Warning);
        Assert.Equal(1UL, _state.Now.ServiceNodes(null, ServiceKey.Local("none")).Index);
        Assert.Equal(2UL, _state.Now.CheckServiceNodes(null, ServiceKey.Local("none")).Index);
        using var watch = new WatchSet();
        _state.Now.CheckServiceNodes(watch, ServiceKey.Local("none"));
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("n", "db");
        Assert.False(watch.Changed.IsCompleted);
        _state.Apply(transaction => transaction.DeleteService("n", "web", peer: ""));
        Assert.True(watch.Changed.IsCompletedSuccessfully);
        _state.Register("n", "db", id: "db2");
        Assert.Equal(4UL, _state.Now.CheckServiceNodes(null, ServiceKey.Local("none")).Index);
        Assert.Equal(4UL, _state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Index);
    }

    [Fact]
    public void Instance_registered_under_a_new_name_leaves_its_old_service()
    {
        _state.Register("n", "web", id: "1", check: "c");
        _state.Register("n", "api", id: "1");
        Assert.Empty(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value);
        Assert.Equal(2UL, _state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Index);
        Assert.Equal(
            "c",
            Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("api")).Value[0].Checks!).CheckID
        );
        Assert.Equal(["api"], _state.Now.Services(null, peer: "").Value.Keys);
    }

    [Fact]
    public void A_check_needs_its_node_and_service_and_takes_the_service_name()
    {
        Assert.Equal("Missing node registration", Check("n", "").Rejection);
        _state.Register("n", "web");
        Assert.Equal("Missing service registration", Check("n", "ghost").Rejection);
        Assert.True(Check("n", "WEB").IsDone);
        var check = Assert.Single(_state.Now.ServiceChecks(null, ServiceKey.Local("web")).Value);
        Assert.Equal(("web", HealthStatus.Critical), (check.ServiceName, check.Status));
    }

    [Fact]
    public void Invalid_check_rolls_back_the_whole_registration()
    {
        Assert.Equal(
            "failed inserting check on node \"n\": failed health check lookup: index error: object is missing a value"
                + " for this index",
            _state.Register("n", "web", check: "").Rejection
        );
        Assert.Empty(_state.Now.Nodes(null, peer: "").Value);
    }

    [Fact]
    public void Checks_are_found_by_node_service_and_state()
    {
        _state.Register("n", "web", check: "a");
        _state.Register("n", check: "b", status: HealthStatus.Critical);
        _state.Register("m", "web", check: "c", status: HealthStatus.Critical);
        var now = _state.Now;
        Assert.Equal(["a", "b"], now.NodeChecks(null, "N", peer: "").Value.Select(check => check.CheckID));
        Assert.Equal(["c", "a"], now.ServiceChecks(null, ServiceKey.Local("web")).Value.Select(check => check.CheckID));
        Assert.Equal(
            ["c", "b"],
            now.ChecksInState(null, HealthStatus.Critical, peer: "").Value.Select(check => check.CheckID)
        );
        Assert.Equal(3, now.ChecksInState(null, HealthStatus.Any, peer: "").Value.Count);
        Assert.Equal(3UL, now.NodeChecks(null, "n", peer: "").Index);
    }

    [Fact]
    public void Deregistering_prefers_the_service_then_the_check_then_the_node()
    {
        _state.Register("n", "web", check: "a");
        _state.Register("n", check: "b");
        _state.Apply(transaction =>
            transaction.Deregister(
                new DeregisterRequest
                {
                    Node = "n",
                    ServiceID = "none",
                    CheckID = "b",
                }
            )
        );
        Assert.Equal(2, _state.Now.NodeChecks(null, "n", peer: "").Value.Count);
        _state.Apply(transaction => transaction.Deregister(new DeregisterRequest { Node = "n", CheckID = "b" }));
        Assert.Single(_state.Now.NodeChecks(null, "n", peer: "").Value);
        _state.Apply(transaction => transaction.Deregister(new DeregisterRequest { Node = "n", ServiceID = "web" }));
        Assert.Empty(_state.Now.NodeChecks(null, "n", peer: "").Value);
        Assert.NotNull(Named("n"));
        _state.Apply(transaction => transaction.Deregister(new DeregisterRequest { Node = "n" }));
        Assert.Null(Named("n"));
    }

    [Fact]
    public void Deleting_a_service_moves_the_index_of_the_checks_even_if_it_had_none()
    {
        _state.Register("n", "web", check: "c");
        _state.Register("n", "none");
        Assert.Equal(1UL, _state.Now.NodeChecks(null, "n", peer: "").Index);
        _state.Apply(transaction => transaction.DeleteService("n", "none", peer: ""));
        Assert.Equal(3UL, _state.Now.NodeChecks(null, "n", peer: "").Index);
        Assert.Equal(1UL, _state.Now.ServiceNodes(null, ServiceKey.Local("web")).Index);
    }

    [Fact]
    public void Node_metadata_filters_checks_and_gives_the_query_another_index()
    {
        var linux = new SortedList<string, string> { ["os"] = "linux" };
        Tagged("n", "1", [], linux);
        Tagged("m", "2", [], null);
        _state.Register("n", "web", id: "1", check: "a");
        _state.Register("m", "web", id: "2", check: "b");
        _state.Register("m", "db", check: "c");
        using var watch = new WatchSet();
        var (index, checks) = _state.Now.ServiceChecks(watch, ServiceKey.Local("web"), linux);
        Assert.Equal((4UL, "a"), (index, Assert.Single(checks).CheckID));
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("o", "db");
        Assert.False(watch.Changed.IsCompleted);
        Tagged("m", "2", [], linux);
        Assert.True(watch.Changed.IsCompletedSuccessfully);
        Assert.Equal(2, _state.Now.ServiceChecks(null, ServiceKey.Local("web"), linux).Value.Count);
        Assert.Equal(7UL, _state.Now.ChecksInState(null, HealthStatus.Any, peer: "", linux).Index);
        Assert.Equal(5UL, _state.Now.ChecksInState(null, HealthStatus.Any, peer: "").Index);
    }

    [Fact]
    public void Indexes_have_the_names_of_those_in_a_snapshot_of_Consul()
    {
        _state.Register("n", "web", check: "c");
        _state.Register("m", "db");
        _state.Apply(transaction => transaction.DeleteNode("m", peer: ""));
        Assert.Equal(
            [
                "checks",
                "kind_service_names.typical",
                "nodes",
                "peer.~:checks",
                "peer.~:node.n",
                "peer.~:node_last_extinction",
                "peer.~:nodes",
                "peer.~:service.web",
                "peer.~:service_kind.typical",
                "peer.~:service_last_extinction",
                "peer.~:services",
                "service_kind.typical",
                "services",
            ],
            IndexNames()
        );
    }

    [Fact]
    public void Services_are_listed_with_all_their_tags_and_by_the_metadata_of_their_nodes()
    {
        Tagged("n", "1", ["b", "a"], new SortedList<string, string> { ["os"] = "linux" });
        Tagged("m", "2", ["c", "a"], null);
        Assert.Equal(["a", "b", "c"], _state.Now.Services(null, peer: "").Value["web"]);
        Assert.Equal(
            ["a", "b"],
            _state.Now.FilterServices(peer: "", nodeMeta: null, static it => it.NodeMeta?.ContainsKey("os") == true)[
                "web"
            ]
        );
        Assert.Equal(
            ["m", "n"],
            _state.Now.ServiceNodes(null, ServiceKey.Local("web")).Value.Select(instance => instance.Node)
        );
    }

    [Fact]
    public void A_connect_query_finds_proxies_and_native_services_and_wakes_when_one_appears()
    {
        using var watch = new WatchSet();
        _state.Register("n", "web");
        _state.Now.CheckConnectServiceNodes(watch, ServiceKey.Local("web"));
        Assert.False(watch.Changed.IsCompleted);
        _state.Register("m", "web");
        Assert.False(watch.Changed.IsCompleted);
        _state.Apply(transaction =>
            transaction.EnsureService(
                "n",
                new NodeService
                {
                    ID = "p",
                    Service = "web-proxy",
                    Kind = ServiceKinds.ConnectProxy,
                    Proxy = new() { DestinationServiceName = "web" },
                }
            )
        );
        Assert.True(watch.Changed.IsCompletedSuccessfully);
        var (index, instances) = _state.Now.CheckConnectServiceNodes(null, ServiceKey.Local("web"));
        Assert.Equal((_state.Index, "p"), (index, Assert.Single(instances).Service!.ID));
    }

    private IEnumerable<string> IndexNames() =>
        _state
            .Now.EncodeRecords(0)
            .Where(record => record.Span[0] == (byte)MessageType.Index)
            .Select(record => WireRecords.Decode<IndexEntry>(record.Span[1..]).Key);

    private Node? Named(string name) => _state.Now.FindNodeByNameOrId(null, name, peer: "").Value;

    private WriteOutcome Check(string node, string service) =>
        _state.Apply(transaction =>
            transaction.EnsureCheck(
                new HealthCheck
                {
                    Node = node,
                    CheckID = "c",
                    ServiceID = service,
                }
            )
        );

    private void Tagged(string node, string id, string[] tags, SortedList<string, string>? meta) =>
        _state.Apply(transaction =>
            transaction.EnsureRegistration(
                new RegisterRequest
                {
                    Node = node,
                    Address = "10.0.0.1",
                    NodeMeta = meta,
                    Service = new NodeService
                    {
                        ID = id,
                        Service = "web",
                        Tags = tags,
                    },
                }
            )
        );
}
