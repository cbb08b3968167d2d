using System.Net;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.ServerCalls.Snapshots;
using Xunit;

namespace Praetor.Http.Tests.Snapshots;

/// <summary>
/// What the recordings of a real agent don't show: the golden scenarios <c>snapshot_*</c> have the rest.
/// </summary>
public sealed class SnapshotEndpointsTests
{
    [Fact]
    public async Task An_archive_is_sent_with_the_headers_of_its_index()
    {
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            static _ => new SavedSnapshot(
                new SnapshotReply { Index = 298, KnownLeader = true },
                static (output, ending) => output.WriteAsync("archive"u8.ToArray(), ending).AsTask(),
                Stream.Null
            )
        );
        using var response = await agent.Client.GetAsync("/v1/snapshot?stale&dc=dc2&token=secret");
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("archive", await response.Content.ReadAsStringAsync());
        Assert.Equal("application/x-gzip", response.Content.Headers.ContentType?.ToString());
        Assert.Equal("298", Assert.Single(response.Headers.GetValues("X-Consul-Index")));
        Assert.Equal(
            new SnapshotRequest
            {
                AllowStale = true,
                Datacenter = "dc2",
                Token = "secret",
            },
            Assert.Single(agent.Requests)
        );
    }

    [Fact]
    public async Task An_archive_to_restore_reaches_the_server_whole()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => new object());
        var archive = new byte[5_000_000];
        new Random(1).NextBytes(archive);
        using var response = await agent.Client.PutAsync("/v1/snapshot", new ByteArrayContent(archive));
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var (request, received) = Assert.IsType<(SnapshotRequest, byte[])>(Assert.Single(agent.Requests));
        Assert.Equal(SnapshotOp.Restore, request.Op);
        Assert.True(archive.AsSpan().SequenceEqual(received));
    }

    [Fact]
    public async Task Error_of_the_server_is_passed_to_the_client()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        using var saved = await agent.Client.GetAsync("/v1/snapshot");
        using var restored = await agent.Client.PutAsync("/v1/snapshot", null);
        Assert.Equal(HttpStatusCode.InternalServerError, saved.StatusCode);
        Assert.Equal("No cluster leader", await saved.Content.ReadAsStringAsync());
        Assert.Equal("No cluster leader", await restored.Content.ReadAsStringAsync());
    }
}
