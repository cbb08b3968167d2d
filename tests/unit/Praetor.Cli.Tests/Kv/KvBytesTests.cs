using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.Foundation.Bytes;
using Praetor.RestClient;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

/// <summary>Keys and values are any bytes, on the way out and on the way in.</summary>
public sealed class KvBytesTests
{
    [Theory]
    [InlineData("a b", "/v1/kv/a%20b")]
    [InlineData("a//b/../c", "/v1/kv/a//b/../c")]
    [InlineData("ü?#%", "/v1/kv/%C3%BC%3F%23%25")]
    [InlineData("$&+,:;=@", "/v1/kv/$&+,:;=@")]
    public async Task Key_is_escaped_in_the_path_as_Go_does(string key, string path)
    {
        using var agent = new FakeAgent([new Exchange("GET " + path, HttpStatusCode.NotFound, "")]);
        using var client = new ApiClient(new ClientSettings(), agent);

        await client.Kv.GetAsync(key, new ReadOptions(), TestContext.Current.CancellationToken);

        Assert.Empty(agent.Surprises);
    }

    /// <summary>Bug: the command erased the key's value, and exited with 0.</summary>
    [Theory]
    [InlineData("-flags=1", "!!")]
    [InlineData("-cas", "YQ")]
    public async Task Invalid_base64_writes_nothing(string flag, string data)
    {
        var run = await CliRun.RunAsync(["kv", "put", "-base64", flag, "a", data]);

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(1, run.Exit);
    }

    [Fact]
    public async Task Binary_key_is_escaped_byte_by_byte()
    {
        using var agent = new FakeAgent([new Exchange("GET /v1/kv/a%FF%00", HttpStatusCode.NotFound, "")]);
        using var client = new ApiClient(new ClientSettings(), agent);

        await client.Kv.GetAsync(
            ByteString.Copy([(byte)'a', 0xff, 0]),
            new ReadOptions(),
            TestContext.Current.CancellationToken
        );

        Assert.Empty(agent.Surprises);
    }

    [Fact]
    public async Task Blocking_read_sends_its_index_wait_time_and_consistency()
    {
        using var agent = new FakeAgent([
            new Exchange("GET /v1/kv/a?consistent=&index=7&recurse=&wait=1500ms", HttpStatusCode.OK, "[]"),
        ]);
        using var client = new ApiClient(new ClientSettings(), agent);

        var options = new ReadOptions
        {
            RequireConsistent = true,
            WaitIndex = 7,
            WaitTime = TimeSpan.FromSeconds(1.5),
        };
        var response = await client.Kv.ListAsync("a", options, TestContext.Current.CancellationToken);

        Assert.Empty(agent.Surprises);
        Assert.Empty(response.Value);
    }
}
