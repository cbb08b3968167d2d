using System.IO.Compression;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.State.Operations;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Server.Tests.Leadership;

/// <summary>
/// Goal: what a leader writes into the system metadata takes effect. Method: a service of the mesh gets a virtual
/// address.
/// </summary>
public sealed class FeatureFlagsTests
{
    [Fact]
    public async Task Services_of_the_mesh_get_virtual_addresses_soon_after_the_first_election()
    {
        await using var server = await RunningServer.StartAsync();
        await UntilAsync(
            "the service has a virtual address",
            async () => await VirtualAddressAsync(server) == "240.0.0.1"
        );
    }

    /// <summary>
    /// Bug: a server of Consul 1.7 could not follow a leader of Praetor, which had written an entry that it does not
    /// know.
    /// </summary>
    [Fact]
    public async Task Nothing_is_written_until_the_last_old_server_is_upgraded()
    {
        var tags = RunningServer.Tags("dc1");
        tags["build"] = "1.7.3:8b4a3d95";
        await using var server = await RunningServer.StartAsync(
            LonePool.Create("alpha", tags, TimeProvider.System),
            wan: null
        );

        // Registering the members is the last of the first rounds of a term.
        await UntilAsync(
            "the leader has registered itself",
            async () => (await server.CallAsync(CatalogMethods.ListNodes, new DCSpecificRequest())).Nodes is [_]
        );
        Assert.Null(await VirtualAddressAsync(server));

        await server.Lan.SetTagsAsync(RunningServer.Tags("dc1"), CancellationToken.None);
        await UntilAsync(
            "the service has a virtual address",
            async () => await VirtualAddressAsync(server) == "240.0.0.1"
        );
    }

    /// <summary>
    /// Bug: with access control on, the leader still wrote one such entry, and a server of Consul 1.7 stopped at it.
    /// </summary>
    [Fact]
    public async Task Server_management_token_is_not_written_until_the_last_old_server_is_upgraded()
    {
        const string Token = "11111111-2222-3333-4444-555555555555";
        var tags = RunningServer.Tags("dc1");
        tags["build"] = "1.7.3:8b4a3d95";
        await using var server = await RunningServer.StartAsync(
            LonePool.Create("alpha", tags, TimeProvider.System),
            wan: null,
            settings: RunningServer.Settings with
            {
                Acl = new() { Enabled = true, InitialManagement = Token },
            }
        );
        await UntilAsync(
            "the leader has registered itself",
            async () => (await server.CallAsync(CatalogMethods.ListNodes, new() { Token = Token })).Nodes is [_]
        );
        Assert.False(await HasSecretAsync());

        await server.Lan.SetTagsAsync(RunningServer.Tags("dc1"), CancellationToken.None);
        await UntilAsync("the state has the secret", HasSecretAsync);

        async Task<bool> HasSecretAsync()
        {
            await using var saved = (await server.Snapshots.SaveAsync(new() { Token = Token }, default)).Value;
            using var archive = new MemoryStream();
            await saved.WriteArchiveAsync(archive, default);
            using var content = new StreamReader(
                new GZipStream(new MemoryStream(archive.ToArray()), CompressionMode.Decompress)
            );
            return (await content.ReadToEndAsync()).Contains(FeatureFlags.ManagementSecret, StringComparison.Ordinal);
        }
    }

    private static async Task UntilAsync(string what, Func<Task<bool>> holds)
    {
        var deadline = DateTime.UtcNow + TimeSpan.FromSeconds(60);
        while (!await holds())
        {
            Assert.True(DateTime.UtcNow < deadline, $"did not happen: {what}");
            await Task.Delay(10);
        }
    }

    private static async Task<string?> VirtualAddressAsync(RunningServer server)
    {
        var service = new NodeService
        {
            Service = "geo",
            Port = 1,
            Connect = new ServiceConnect { Native = true },
        };
        var registration = new RegisterRequest
        {
            Node = "n",
            Address = "10.0.0.1",
            Service = service,
        };
        await server.CallAsync(CatalogMethods.Register, registration);
        var reply = await server.CallAsync(
            CatalogMethods.ServiceNodes,
            new ServiceSpecificRequest { ServiceName = "geo" }
        );
        var instance = Assert.Single(reply.ServiceNodes ?? []);
        return instance.ServiceTaggedAddresses?.GetValueOrDefault("consul-virtual")?.Address;
    }
}
