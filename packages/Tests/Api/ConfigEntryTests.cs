using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;

namespace Praetor.Packages.Tests.Api;

public sealed class ConfigEntryTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;
    private readonly ConfigEntryClient _entries = agent.Client.ConfigEntries;

    [Fact]
    public async Task Entry_is_written_only_if_it_has_not_changed()
    {
        var timeout = new TimeSpan(1, 2, 3) + TimeSpan.FromMicroseconds(4);
        await _entries.PutAsync(new ServiceResolverEntry { Name = "api", ConnectTimeout = timeout });
        var entry = (await _entries.GetAsync<ServiceResolverEntry>("api")).Value!;
        Assert.Equal(timeout, entry.ConnectTimeout);

        entry.Subsets = new Dictionary<string, ServiceSubset> { ["v1"] = new() { OnlyPassing = true } };
        Assert.True(await _entries.TryPutAsync(entry));
        entry.Subsets = null;
        Assert.False(await _entries.TryPutAsync(entry));

        var listed = Assert.Single((await _entries.ListAsync<ServiceResolverEntry>()).Value, it => it.Name == "api");
        Assert.True(listed.Subsets?["v1"].OnlyPassing);
        await _entries.DeleteAsync(entry.Kind, entry.Name);
        Assert.Null((await _entries.GetAsync<ServiceResolverEntry>("api")).Value);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Entry_of_every_kind_is_read_and_written_back_without_a_change()
    {
        foreach (
            var json in JsonNode.Parse(Raw.ReadRepositoryFile("packages/Tests/Api/config-entries.json"))!.AsArray()
        )
        {
            await _client.SendAsync(
                new(HttpMethod.Put, "/v1/config") { Body = System.Text.Encoding.UTF8.GetBytes($"{json}") }
            );
        }

        await _entries.PutAsync(NewCertificate());
        await Eventually.TrueAsync(async () => (await _entries.ListAsync<BoundApiGatewayEntry>()).Value.Count > 0);
        var all = (await _entries.ListAllAsync()).Value;
        var kinds = typeof(ConfigEntry).Assembly.GetTypes().Where(it => it.BaseType == typeof(ConfigEntry));
        Assert.Equal([typeof(UnknownConfigEntry)], kinds.Except(all.Select(it => it.GetType())));

        // Only the servers write the bound form of an API gateway.
        foreach (var entry in all.Where(it => it is not BoundApiGatewayEntry))
        {
            Assert.Null(entry.AdditionalProperties);
            var path = $"/v1/config/{entry.Kind}/{entry.Name}";
            var before = await _client.GetContentAsync(path);
            await _entries.PutAsync(entry);
            Assert.Equal(before, await _client.GetContentAsync(path));
        }

        var resolver = (await _entries.GetAsync<ServiceResolverEntry>("web")).Value;
        Assert.Equal(TimeSpan.FromHours(2), resolver?.LoadBalancer?.HashPolicies?[0].CookieConfig?.Ttl);
        Assert.Equal("db", Assert.Single((await _client.Catalog.ListGatewayServicesAsync("out")).Value).Service?.Name);
        Assert.Equal("db", Assert.Single((await _client.Peerings.ListExportedServicesAsync()).Value).Service);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Entry_is_deleted_only_if_it_has_not_changed()
    {
        await _entries.PutAsync(new ServiceDefaultsEntry { Name = "gone" });
        var entry = (await _entries.GetAsync<ServiceDefaultsEntry>("gone")).Value!;

        Assert.False(await _entries.TryDeleteAsync(entry.Kind, entry.Name, entry.ModifyIndex - 1));
        Assert.True(await _entries.TryDeleteAsync(entry.Kind, entry.Name, entry.ModifyIndex));
    }

    [Theory]
    [InlineData("""{"Kind":"future","Name":"a","Rule":{"Weight":1}}""", typeof(UnknownConfigEntry))]
    [InlineData(
        """{"Kind":"service-router","Name":"a","New":[1],"Routes":[{"Newer":true}]}""",
        typeof(ServiceRouterEntry)
    )]
    public void Unknown_kinds_and_fields_are_kept(string text, Type type)
    {
        var json = JsonNode.Parse(text)!.AsObject();
        var entry = ConfigEntry.FromJson(json);

        Assert.IsType(type, entry);
        Assert.True(JsonNode.DeepEquals(json, entry.ToJson()), entry.ToJson().ToJsonString());
    }

    private static InlineCertificateEntry NewCertificate()
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=web.test", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        return new()
        {
            Name = "inline",
            Certificate = certificate.ExportCertificatePem(),
            PrivateKey = key.ExportRSAPrivateKeyPem(),
        };
    }
}
