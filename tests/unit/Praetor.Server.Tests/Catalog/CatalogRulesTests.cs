using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Catalog;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary>
/// Goal: a transaction writes to the catalog what a registration with the same content writes, and rejects what that
/// rejects. Method: both, on a whole server.
/// </summary>
public sealed class CatalogRulesTests
{
    [Theory]
    [InlineData(0, 0, 1, 1)]
    [InlineData(0, 5, 1, 1)]
    [InlineData(5, -1, 1, 1)]
    [InlineData(65_536, 1, 1, 1)]
    [InlineData(1, 65_536, 1, 1)]
    [InlineData(3, 0, 3, 0)]
    [InlineData(65_535, 65_535, 65_535, 65_535)]
    public async Task Weights_that_are_not_valid_are_stored_as_1(
        int passing,
        int warning,
        int wantedPassing,
        int wantedWarning
    )
    {
        await using var server = await RunningServer.StartAsync();
        var service = new NodeService
        {
            Service = "web",
            Weights = new Weights { Passing = passing, Warning = warning },
        };
        await server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = "n",
                Address = "10.0.0.1",
                Service = service,
            }
        );
        await WriteAsync(server, SetNode("m"), SetService("m", service));

        foreach (var instance in await InstancesAsync(server))
        {
            Assert.Equal(
                (wantedPassing, wantedWarning),
                (instance.ServiceWeights.Passing, instance.ServiceWeights.Warning)
            );
        }
    }

    [Theory]
    [InlineData("""{"Kind":"mesh-gateway"}""", "Port must be non-zero for a mesh-gateway")]
    [InlineData("""{"Kind":"terminating-gateway"}""", "Port must be non-zero for a terminating-gateway")]
    [InlineData(
        """{"Kind":"ingress-gateway","Proxy":{"Upstreams":[{}]}}""",
        "Proxy.Upstreams configuration is invalid"
    )]
    [InlineData("""{"Connect":{"Native":true}}""", "must be set for a Connect native service")]
    [InlineData("""{"Connect":{"SidecarService":{"ID":"side"}}}""", "A SidecarService cannot specify an ID")]
    public void Register_and_Txn_both_validate_the_rules_of_each_service_kind(string json, string error)
    {
        var service = GoJson.Decode<NodeService>(Encoding.UTF8.GetBytes(json)) with { Service = "web" };
        var request = new RegisterRequest
        {
            Node = "n",
            Address = "10.0.0.1",
            Service = service,
        };

        Assert.Contains(error, CatalogRules.Apply(request).Error?.Text, StringComparison.Ordinal);
        Assert.Contains(
            error,
            CatalogRules.Apply(SetService("n", service), "dc1").Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Transaction_fills_in_what_operations_leave_out()
    {
        await using var server = await RunningServer.StartAsync();
        var response = await WriteAsync(
            server,
            SetNode("n"),
            SetService("n", new NodeService { Service = "web" }),
            SetService("n", new NodeService { Service = "db" }),
            SetCheck(new HealthCheck { Node = "n", Name = "alive" })
        );

        Assert.Equal("dc1", response.Results![0].Node!.Datacenter);
        Assert.Equal("web", response.Results[1].Service!.ID);
        Assert.Equal("db", response.Results[2].Service!.ID);
        Assert.Equal("alive", response.Results[3].Check!.CheckID);
    }

    [Fact]
    public async Task Transaction_rejects_what_a_registration_rejects()
    {
        await using var server = await RunningServer.StartAsync();
        var response = await server.CallAsync(
            TxnMethods.Apply,
            new TxnRequest
            {
                Ops =
                [
                    SetNode(""),
                    SetNode("n", id: "no UUID"),
                    SetNode("n", id: "c0000000-0000-4000-8000-00000000000g"),
                    SetService("n", new NodeService { ID = "x" }),
                    SetService("n", new NodeService { Service = "x", Address = "0.0.0.0" }),
                    SetService(
                        "n",
                        new NodeService
                        {
                            Service = "x",
                            Kind = ServiceKinds.ConnectProxy,
                            Port = 1,
                        }
                    ),
                    new TxnOp
                    {
                        KV = new TxnKvOp
                        {
                            Verb = KvOp.GetTree,
                            Entry = new DirEntry { Key = default },
                        },
                    },
                ],
            }
        );

        Assert.Equal(
            [
                "Must provide node",
                "Bad node ID: uuid string is wrong length",
                "Bad node ID: uuid is improperly formatted",
                "Must provide service name (Service.Service) when service ID is provided",
                "Invalid service address",
                "1 error occurred:\n\t* Proxy.DestinationServiceName must be non-empty for Connect proxy services\n\n",
                "Must provide key",
            ],
            response.Errors!.Select(static error => error.What)
        );
        Assert.Equal(Enumerable.Range(0, 7), response.Errors!.Select(static error => error.OpIndex));
    }

    [Theory]
    [InlineData("n", "ghost", "Unknown service ID 'ghost' for check ID 'c'")]
    [InlineData("new", "web", "Unknown service ID 'web' for check ID 'c'")]
    [InlineData("n", "web", null)]
    public async Task Check_of_a_service_that_is_not_there_is_rejected(string node, string service, string? rejection)
    {
        await using var server = await RunningServer.StartAsync();
        await server.RegisterAsync("n", "web");
        var result = await server.TryAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = node,
                Address = "10.0.0.1",
                Check = new HealthCheck { Name = "c", ServiceID = service },
            }
        );

        Assert.Equal(rejection, result.Error?.Text);
    }

    [Fact]
    public async Task Get_tree_with_an_empty_key_is_rejected()
    {
        await using var server = await RunningServer.StartAsync();
        var response = await server.CallAsync(
            TxnMethods.Read,
            new TxnReadRequest { Ops = [new TxnOp { KV = new TxnKvOp { Verb = KvOp.GetTree } }] }
        );

        Assert.Equal("Must provide key", Assert.Single(response.Errors!).What);
    }

    [Fact]
    public async Task Get_of_a_service_needs_only_its_ID()
    {
        await using var server = await RunningServer.StartAsync();
        await WriteAsync(server, SetNode("n"), SetService("n", new NodeService { ID = "web1", Service = "web" }));
        var response = await server.CallAsync(
            TxnMethods.Read,
            new TxnReadRequest
            {
                Ops =
                [
                    new TxnOp
                    {
                        Service = new TxnServiceOp
                        {
                            Verb = TxnVerb.Get,
                            Node = "n",
                            Service = new NodeService { ID = "web1" },
                        },
                    },
                ],
            }
        );

        Assert.Equal("web", Assert.Single(response.Results!).Service!.Service);
    }

    [Theory]
    [InlineData("DB", "db")]
    [InlineData("other", null)]
    public void Node_of_a_check_may_differ_only_in_case(string node, string? logged)
    {
        var result = CatalogRules.Apply(
            new RegisterRequest
            {
                Node = "db",
                Address = "10.0.0.1",
                Check = new() { Node = node, Name = "c" },
            }
        );

        Assert.Equal(logged, result.Error is null ? result.Value.Checks?[0].Node : null);
    }

    [Theory]
    [InlineData(5, "tcp")]
    [InlineData(0, "")]
    public async Task Check_of_a_registration_has_the_type_of_its_definition(int seconds, string type)
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = "n",
                Address = "10.0.0.1",
                Check = new HealthCheck
                {
                    Name = "c",
                    Definition = new HealthCheckDefinition
                    {
                        Tcp = "localhost:1",
                        Interval = GoDuration.FromSeconds(seconds),
                    },
                },
            }
        );

        var reply = await server.CallAsync(HealthMethods.NodeChecks, new NodeSpecificRequest { Node = "n" });
        Assert.Equal(type, Assert.Single(reply.HealthChecks!).Type);
    }

    private static TxnOp SetNode(string name, string id = "") =>
        new()
        {
            Node = new TxnNodeOp
            {
                Verb = TxnVerb.Set,
                Node = new Node
                {
                    ID = id,
                    Name = name,
                    Address = "10.0.0.2",
                },
            },
        };

    private static TxnOp SetService(string node, NodeService service) =>
        new()
        {
            Service = new TxnServiceOp
            {
                Verb = TxnVerb.Set,
                Node = node,
                Service = service,
            },
        };

    private static TxnOp SetCheck(HealthCheck check) =>
        new()
        {
            Check = new TxnCheckOp { Verb = TxnVerb.Set, Check = check },
        };

    private static async Task<TxnResponse> WriteAsync(RunningServer server, params TxnOp[] operations)
    {
        var response = await server.CallAsync(TxnMethods.Apply, new TxnRequest { Ops = operations });
        Assert.Empty(response.Errors ?? []);
        return response;
    }

    private static async Task<IReadOnlyList<ServiceNode>> InstancesAsync(RunningServer server)
    {
        var request = new ServiceSpecificRequest { ServiceName = "web" };
        var instances = (await server.CallAsync(CatalogMethods.ServiceNodes, request)).ServiceNodes!; // There are two.
        Assert.Equal(2, instances.Count);
        return instances;
    }
}
