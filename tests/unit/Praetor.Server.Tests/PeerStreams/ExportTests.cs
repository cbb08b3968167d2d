using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.PeerStreams;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.PeerStreams;

public sealed class ExportTests
{
    private const string Cluster = "11111111-2222-3333-4444-555555555555";

    private static readonly NodeService Gateway = new()
    {
        Kind = ServiceKinds.MeshGateway,
        Service = "gw",
        Port = 443,
    };

    [Fact]
    public void Peer_sees_neither_the_servers_nor_what_is_exported_to_others_nor_what_was_imported() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.Server.RegisterAsync("n1", "web");
            await peer.Server.RegisterAsync("n1", "db");
            await peer.ConnectAsync();
            await peer.OfferAsync("api", new InstancesResource([ImportPlanTests.Instance("m1", "api")]));

            await ExportAsync(peer, ("web", "B"), ("db", "c"), ("Consul", "b"), ("api", "b"));

            Assert.Equal(["api", "web"], (await peer.PeeringAsync()).StreamStatus.ExportedServices);
            Assert.Equal(
                ["web"],
                peer.Received.OfType<PeerResponse>()
                    .Where(static it => it.Resource is InstancesResource { Instances.Count: > 0 })
                    .Select(static it => it.Id)
            );
        });

    [Fact]
    public void Peer_gets_no_update_for_a_new_passing_check_but_sees_maintenance_mode() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.Server.RegisterAsync("n1", "web");
            await peer.ConnectAsync();
            await ExportAsync(peer, ("*", "b"));
            var count = peer.Received.Count;

            await CheckAsync(
                new()
                {
                    CheckID = "disk",
                    Status = HealthStatus.Passing,
                    Output = "private",
                }
            );
            Assert.Equal(count, peer.Received.Count);
            await CheckAsync(new() { CheckID = "_node_maintenance", Status = HealthStatus.Critical });

            Assert.Equal(HealthStatus.Maintenance, Assert.Single(Assert.Single(Last(peer, "web")).Checks ?? []).Status);

            async Task CheckAsync(HealthCheck check)
            {
                await peer.Server.CallAsync(
                    CatalogMethods.Register,
                    new()
                    {
                        Node = "n1",
                        SkipNodeUpdate = true,
                        Check = check,
                    }
                );
                await peer.PassAsync();
            }
        });

    [Fact]
    public void Exported_TCP_chain_lists_the_SPIFFE_IDs_of_its_targets_and_cannot_redirect_to_the_consul_service() =>
        PlayedPeer.Run(
            static async peer =>
            {
                await peer.Server.AddAsync(Gateway);
                await peer.Server.WriteAsync(ConfigEntryKinds.ServiceResolver, "alias", "'Redirect':{'Service':'web'}");
                await peer.Server.WriteAsync(
                    ConfigEntryKinds.ServiceResolver,
                    "sly",
                    "'Redirect':{'Service':'consul'}"
                );
                await peer.ConnectAsync();

                await ExportAsync(peer, ("*", "b"));

                Assert.Equal(
                    ["ns/default/dc/dc1/svc/alias", "gateway/mesh/dc/dc1", "ns/default/dc/dc1/svc/web"],
                    Assert
                        .Single(Last(peer, "alias-sidecar-proxy"))
                        .Service?.Connect.PeerMeta?.SpiffeID?.Select(static it => it.Split(".consul/")[1])
                );
                Assert.Empty(Last(peer, "sly-sidecar-proxy"));
                var all = await peer.Server.CallAsync(TopologyMethods.ExportedPeeredServices, new());
                Assert.Equal(["alias"], all.Services?["b"]?.Select(static it => it.Name));
                var one = await peer.Server.CallAsync(
                    TopologyMethods.ExportedServicesForPeer,
                    new() { PeerName = "b" }
                );
                Assert.Equal(["alias"], one.Services?.Select(static it => it.Name));
            },
            cluster: Cluster
        );

    /// <summary>Bug: the importer removed the service's proxies with each list, because the list omitted the name.</summary>
    [Fact]
    public void List_of_exported_services_names_a_service_that_exists_only_in_the_mesh() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.Server.AddAsync(Gateway);
            await peer.Server.WriteAsync(ConfigEntryKinds.ServiceResolver, "alias");
            await peer.ConnectAsync();
            await ExportAsync(peer, ("*", "b"));

            await peer.Server.RegisterAsync("n1", "web");
            await peer.PassAsync();

            var lists = peer.Received.OfType<PeerResponse>().Select(static it => it.Resource).OfType<NamesResource>();
            Assert.Equal(["alias", "web"], lists.Last().Names);
            Assert.Single(Last(peer, "alias-sidecar-proxy"));
        });

    [Fact]
    public void New_stream_sends_an_empty_proxy_list_to_clear_stale_imports() =>
        PlayedPeer.Run(static async peer =>
        {
            await ExportAsync(peer, ("web", "b"));

            await peer.ConnectAsync();

            Assert.Contains(
                peer.Received,
                static it =>
                    it is PeerResponse { Id: "web-sidecar-proxy", Resource: InstancesResource { Instances: [] } }
            );
        });

    private static IReadOnlyList<CheckServiceNode> Last(PlayedPeer peer, string id) =>
        (
            peer.Received.OfType<PeerResponse>().LastOrDefault(it => it.Id == id)?.Resource as InstancesResource
        )?.Instances
        ?? [];

    private static async Task ExportAsync(PlayedPeer peer, params (string Service, string Peer)[] exports)
    {
        var items = exports.Select(static it => $"{{'Name':'{it.Service}','Consumers':[{{'Peer':'{it.Peer}'}}]}}");
        await peer.Server.WriteAsync(
            ConfigEntryKinds.ExportedServices,
            "default",
            $"'Services':[{string.Join(',', items)}]"
        );
        await peer.PassAsync();
    }
}
