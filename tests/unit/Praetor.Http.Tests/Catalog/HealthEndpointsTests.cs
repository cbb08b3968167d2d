using System.IO.Compression;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Http.Tests.Catalog;

/// <summary>
/// The response about a service's health, which is encoded once for all clients: each still gets it in its own form.
/// </summary>
public sealed class HealthEndpointsTests
{
    private static readonly InstanceList Instances = new([
        .. Enumerable
            .Range(0, 20)
            .Select(static i => new CheckServiceNode
            {
                Node = new Node { Name = $"n{i}", Address = $"10.0.0.{i}" },
                Service = new NodeService { ID = "web", Service = "web" },
                Checks =
                [
                    new HealthCheck
                    {
                        Node = $"n{i}",
                        CheckID = "c",
                        Status = HealthStatus.Passing,
                    },
                ],
            }),
    ]);

    /// <summary>
    /// Bug: a thousand instances on a node with a long check were encoded whole and kept, outside of the budget.
    /// </summary>
    [Theory]
    [InlineData(10_000, null)]
    [InlineData(100_000, true)]
    public async Task Long_instances_are_sent_in_parts(int length, bool? isChunked)
    {
        HealthCheck[] checks = [new() { Notes = new string('n', length) }];
        var list = new InstanceList([.. Instances.Select(it => it with { Checks = checks })]);
        await using var agent = await ScriptedAgent.StartAsync("", _ => new IndexedCheckServiceNodes { Nodes = list });

        using var first = await agent.Client.GetAsync("/v1/health/service/web");
        using var second = await agent.Client.GetAsync("/v1/health/service/web");

        // Only a list that is read again is encoded whole and kept.
        Assert.True(first.EnsureSuccessStatusCode().Headers.TransferEncodingChunked);
        Assert.Equal(isChunked, second.EnsureSuccessStatusCode().Headers.TransferEncodingChunked);
        Assert.Equal(await first.Content.ReadAsStringAsync(), await second.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Compressed_and_indented_responses_have_the_same_content()
    {
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            static _ => new IndexedCheckServiceNodes { Nodes = Instances, Index = 7 }
        );
        var plain = await agent.Client.GetStringAsync("/v1/health/service/web");
        Assert.Contains("\"Tags\":[]", plain, StringComparison.Ordinal);
        Assert.Equal(20, plain.Split("\"CheckID\":\"c\"").Length - 1);

        for (var round = 0; round < 2; round++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/health/service/web");
            request.Headers.AcceptEncoding.ParseAdd("gzip");
            using var response = await agent.Client.SendAsync(request);
            Assert.Equal(["gzip"], response.Content.Headers.ContentEncoding);
            await using var gzip = new GZipStream(
                await response.Content.ReadAsStreamAsync(),
                CompressionMode.Decompress
            );
            using var reader = new StreamReader(gzip);
            Assert.Equal(plain, await reader.ReadToEndAsync());
        }

        var indented = await agent.Client.GetStringAsync("/v1/health/service/web?pretty");
        Assert.Contains("\n    {\n        \"Node\": {", indented, StringComparison.Ordinal);
    }
}
