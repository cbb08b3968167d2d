extern alias Orders;
using System.IO.Compression;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Praetor.Testing;

namespace Shop.Tests;

/// <summary>Checks the packed packages themselves.</summary>
public sealed class PackageTests
{
    [Fact]
    public async Task Application_under_a_factory_reads_its_settings_and_is_not_registered()
    {
        await using var agent = await PraetorTestServer.StartAsync();
        await agent.Client.KeyValue.PutStringAsync("shop/Prices/Discount", "10");
        await using var app = new WebApplicationFactory<Orders::Program>().WithWebHostBuilder(it =>
            it.UseSetting("Praetor:Address", $"{agent.Address}").UseContentRoot(AppContext.BaseDirectory)
        );
        Assert.StartsWith("90 EUR", await app.CreateClient().GetStringAsync("/quote"));
        Assert.Empty((await agent.Client.Agent.ListServicesAsync()).Value);
    }

    [Theory]
    [InlineData("Praetor.Client")]
    [InlineData("Praetor.Extensions.Configuration")]
    public void Package_does_not_need_aspnet_core(string name)
    {
        using var package = ZipFile.OpenRead(
            Path.Combine(AppContext.BaseDirectory, $"../../../../nuget/{name}.0.0.0-local.nupkg")
        );
        using var manifest = new StreamReader(package.GetEntry($"{name}.nuspec")!.Open());
        Assert.DoesNotContain("Microsoft.AspNetCore", manifest.ReadToEnd());
    }

    // eng/test.sh packs with this repository URL.
    [Fact]
    [Trait("Needs", "Published")]
    public void Source_link_uses_the_repository_url()
    {
        using var assembly = new PEReader(File.OpenRead(typeof(PraetorClient).Assembly.Location));
        var entry = assembly.ReadDebugDirectory().Single(it => it.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
        using var symbols = assembly.ReadEmbeddedPortablePdbDebugDirectoryData(entry);
        var reader = symbols.GetMetadataReader();
        var texts = reader
            .GetCustomDebugInformation(EntityHandle.ModuleDefinition)
            .Select(it => Encoding.UTF8.GetString(reader.GetBlobBytes(reader.GetCustomDebugInformation(it).Value)));
        Assert.Contains(
            texts,
            it => it.Contains("raw.githubusercontent.com/example/praetor/", StringComparison.Ordinal)
        );
    }
}
