using Praetor.Model.Mesh;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Snapshots;

/// <summary>Bug: a mistaken restore of another cluster's snapshot broke all calls, DNS and every token at once.</summary>
public sealed class ForeignSnapshotTests
{
    [Theory]
    [InlineData("the key from init", false, false)]
    [InlineData("the key from init", true, true)]
    [InlineData(null, false, true)]
    public async Task Only_a_cluster_from_init_needs_force_for_another_trust_domain(
        string? caKey,
        bool isForced,
        bool isRestored
    )
    {
        await using var server = await StartAsync(caKey);
        var before = await ReadTrustDomainAsync(server);
        await using var archive = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Captures", "full.snap"));

        var error = await server.Snapshots.RestoreAsync(new() { PraetorForce = isForced }, archive, default);

        Assert.Equal(isRestored, error is null);
        Assert.Equal(isRestored, await ReadTrustDomainAsync(server) != before);
    }

    [Fact]
    public async Task Cluster_from_init_restores_its_own_snapshot_without_force()
    {
        await using var server = await StartAsync("the key from init");
        using var archive = new MemoryStream(await server.SaveAsync());

        Assert.Null(await server.Snapshots.RestoreAsync(new(), archive, default));
    }

    private static async Task<RunningServer> StartAsync(string? caKey)
    {
        var server = await RunningServer.StartEncryptedAsync(
            RunningServer.WithMesh,
            seams => seams with { CAKey = caKey }
        );
        await server.AwaitFirstRoundAsync();
        return server;
    }

    private static async Task<string> ReadTrustDomainAsync(RunningServer server) =>
        (await server.CallAsync(CAMethods.Roots, new())).TrustDomain;
}
