using System.IO.Pipelines;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests.Api;

/// <summary>Tests the calls whose bodies the client does not decode or does not buffer.</summary>
public sealed class StreamTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public async Task Snapshot_is_saved_and_restored_through_the_second_address()
    {
        await _client.KeyValue.PutStringAsync("state", "saved");
        using var snapshot = new MemoryStream();
        using (var client = WithDeadFirstAddress())
        {
            Assert.NotEqual(0ul, (await client.Snapshots.SaveAsync(snapshot)).Index);
        }

        await _client.KeyValue.PutStringAsync("state", "changed");
        snapshot.Position = 0;
        using (var client = WithDeadFirstAddress())
        {
            // This stream cannot seek, like a download.
            await client.Snapshots.RestoreAsync(PipeReader.Create(snapshot).AsStream());
        }

        await Eventually.TrueAsync(async () =>
            (await _client.KeyValue.GetAsync("state")).Value?.GetString() == "saved"
        );
        Assert.True(snapshot.CanRead);
        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            _client.Snapshots.SaveAsync(snapshot, new() { Token = "" })
        );
    }

    [Fact]
    public async Task Snapshot_is_written_as_it_arrives_and_an_interruption_fails_the_call()
    {
        var pipe = new Pipe();
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = _ =>
            async context =>
            {
                await context.Response.WriteAsync("first part");
                await pipe.Reader.ReadAsync(context.RequestAborted);
                context.Abort();
            };
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });

        var saving = client.Snapshots.SaveAsync(pipe.Writer.AsStream()).WaitAsync(Eventually.Limit);

        Assert.Contains("interrupted", (await Assert.ThrowsAsync<PraetorUnreachableException>(() => saving)).Message);
    }

    [Fact]
    public async Task Log_lines_are_streamed()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        var found = _client
            .Agent.StreamLogsAsync(new() { Level = "debug" }, cancellationToken: limit.Token)
            .FirstAsync(it => it.Contains("/v1/kv/logged", StringComparison.Ordinal))
            .AsTask();

        await Eventually.TrueAsync(async () =>
            (await _client.KeyValue.GetAsync("logged")).Value is null && found.IsCompleted
        );

        Assert.DoesNotContain('\n', await found);
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    [Trait("Needs", "Time")]
    public async Task Metrics_are_streamed()
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        Assert.NotEmpty((await _client.Agent.StreamMetricsAsync(null, limit.Token).FirstAsync()).Timestamp);
    }

    [Fact]
    public async Task Items_of_a_stream_can_span_reads()
    {
        var large = new string('x', 200_000);
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = _ => Gateway.Respond(200, $"{{\n\"Timestamp\": \"{large}\"\n}}\n{{\"Timestamp\":\"}}\"}}\n");
        using var client = new PraetorClient(new() { Addresses = { gateway.Address } });

        Assert.Equal([large, "}"], await client.Agent.StreamMetricsAsync().Select(it => it.Timestamp).ToListAsync());
    }

    [Fact]
    public async Task Raw_call_has_the_token_the_failover_and_the_errors_of_other_calls()
    {
        using var client = WithDeadFirstAddress();
        await client.SendAsync(
            new(HttpMethod.Put, "/v1/kv/a b") { Query = [new("flags", "7")], Body = "<p>"u8.ToArray() }
        );

        var read = await client.SendAsync(new(HttpMethod.Get, "/v1/kv/a b"));
        Assert.Equal(7, (int?)JsonNode.Parse(read.Value)?[0]?["Flags"]);
        Assert.NotEqual(0ul, read.Index);
        var value = await client.SendAsync(new(HttpMethod.Get, "/v1/kv/a b") { Query = [new("raw", "")] });
        Assert.Equal("<p>", Encoding.UTF8.GetString(value.Value));
        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            client.SendAsync(new(HttpMethod.Delete, "/v1/kv/a b"), new() { Token = "" })
        );
        var missing = await Assert.ThrowsAsync<PraetorException>(() => client.GetJsonAsync("/v1/kv/missing"));
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
    }

    [Theory]
    [InlineData("kv/a")]
    [InlineData("//other.test/v1/kv/a")]
    [InlineData("/v1/../debug")]
    [InlineData("/v1/kv/../../debug")]
    [InlineData("/v1/kv/a?raw")]
    public Task Raw_path_outside_the_API_is_rejected(string path) =>
        Assert.ThrowsAsync<ArgumentException>(() => _client.GetJsonAsync(path));

    private PraetorClient WithDeadFirstAddress() =>
        new(
            new()
            {
                Addresses = { new($"http://127.0.0.1:{Ports.Free()}"), agent.Address },
                Token = AgentProcess.RootToken,
            }
        );
}
