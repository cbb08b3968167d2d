using Praetor.Model.Catalog;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary><c>Catalog.ServiceNodes</c> with an address instead of a service name.</summary>
public sealed class ServiceAddressTests
{
    [Fact]
    public async Task Instance_is_found_once_by_its_own_address_and_by_a_tagged_address()
    {
        await using var server = await RunningServer.StartAsync();
        var tagged = new SortedList<string, ServiceAddress>(StringComparer.Ordinal)
        {
            ["lan"] = new() { Address = "10.9.0.1" },
            ["wan"] = new() { Address = "198.18.0.1" },
            ["wan_ipv4"] = new() { Address = "198.18.0.1" },
        };
        await server.AddAsync(
            new()
            {
                Service = "db",
                Address = "10.9.0.1",
                TaggedAddresses = tagged,
            }
        );
        await server.AddAsync(new() { Service = "web", Address = "10.9.0.2" });

        foreach (var address in (string[])["10.9.0.1", "198.18.0.1"])
        {
            var reply = await server.CallAsync(CatalogMethods.ServiceNodes, new() { ServiceAddress = address });
            Assert.Equal("db", Assert.Single(reply.ServiceNodes ?? []).ServiceName);
        }
    }
}
