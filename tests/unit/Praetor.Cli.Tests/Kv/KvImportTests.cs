using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

public sealed class KvImportTests
{
    [Fact]
    public async Task Rejected_transaction_is_repeated_key_by_key_up_to_the_key_that_fails()
    {
        var run = await CliRun.RunAsync(
            ["kv", "import", Export(128)],
            [
                new("PUT /v1/txn", HttpStatusCode.OK, "{}"),
                new("PUT /v1/txn", HttpStatusCode.Conflict, "{}"),
                new("PUT /v1/kv/k64", HttpStatusCode.OK, "true"),
                new("PUT /v1/kv/k65", HttpStatusCode.Forbidden, "Permission denied"),
            ]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(string.Concat(Enumerable.Range(0, 65).Select(static it => $"Imported: k{it}\n")), run.Output);
        Assert.StartsWith("Error! Failed writing data for key k65: ", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("//")]
    [InlineData("a/../")]
    [InlineData("\t")]
    public async Task Prefix_that_the_KV_endpoint_would_reject_is_an_error(string prefix)
    {
        var run = await CliRun.RunAsync(["kv", "import", "-prefix", prefix, Export(64)]);

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(1, run.Exit);
    }

    [Fact]
    public async Task Slashes_of_keys_stay_if_the_keys_would_collide()
    {
        var run = await CliRun.RunAsync(
            ["kv", "import", "-prefix", "x//y/", """[{"key":"a/b"},{"key":"a//b"}]"""],
            [new("PUT /v1/kv/x/y/a/b", HttpStatusCode.OK, "true"), new("PUT /v1/txn", HttpStatusCode.OK, "{}")]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal("Imported: x/y/a/b\nImported: x/y/a//b\n", run.Output);
    }

    [Fact]
    public async Task Leading_slash_of_the_prefix_is_removed()
    {
        var run = await CliRun.RunAsync(
            ["kv", "import", "-prefix", "/x", Export(1)],
            [new("PUT /v1/kv/x/k0", HttpStatusCode.OK, "true")]
        );

        Assert.Equal("Imported: x/k0\n", run.Output);
    }

    private static string Export(int keys) =>
        $"[{string.Join(',', Enumerable.Range(0, keys).Select(static it => $$"""{"key":"k{{it}}","value":"YQ=="}"""))}]";
}
