using System.Net;
using System.Text;
using Praetor.Cli.Tests.Running;
using Praetor.Model.Json;
using Praetor.Model.Transactions;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

/// <summary>Bug: a transaction stored keys such as <c>a//b</c>, which no <c>kv</c> command could address.</summary>
public sealed class ExactKeyTests
{
    private const string Tree = """
        {"Results":[{"KV":{"Key":"a//b/1","Value":"eA=="}},{"KV":{"Key":"a//b/2","Value":"eQ=="}}],"Errors":null}
        """;

    [Theory]
    [InlineData("get", "a//b", "get", "a//b")]
    [InlineData("get", "a/../b", "get", "a/../b")]
    [InlineData("get", "a/.", "get", "a/.")]
    [InlineData("get", "a\r", "get", "a\r")]
    [InlineData("get -recurse", "a//", "get-tree", "a//")]
    [InlineData("export", "a//", "get-tree", "a//")]
    [InlineData("import", """[{"key":"a/../b"}]""", "set", "a/../b")]
    [InlineData("import", """[{"key":"/a"}]""", "set", "/a")]
    public async Task Key_that_a_path_cannot_name_is_sent_in_a_transaction(
        string command,
        string argument,
        string verb,
        string key
    )
    {
        ApiTxnOp operation = new()
        {
            KV = new() { Verb = verb, Key = key },
        };
        var sent = Encoding.UTF8.GetString(GoJson.EncodeList([operation], GoJson.Compact));

        var run = await CliRun.RunAsync(
            ["kv", .. command.Split(' '), argument],
            [new("PUT /v1/txn", HttpStatusCode.OK, Tree, sent)]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(0, run.Exit);
    }

    [Theory]
    [InlineData("put", "a//b", "set", "a//b")]
    [InlineData("put -cas", "a//b", "cas", "a//b")]
    [InlineData("delete", "a//b", "delete", "a//b")]
    [InlineData("delete", "//a", "delete", "/a")]
    [InlineData("delete -recurse", "a//", "delete-tree", "a//")]
    [InlineData("delete -recurse", "x/..", "delete-tree", "x/..")]
    public async Task Existing_key_is_changed_in_a_transaction(string command, string argument, string verb, string key)
    {
        ApiTxnOp operation = new()
        {
            KV = new() { Verb = verb, Key = key },
        };
        var sent = Encoding.UTF8.GetString(GoJson.EncodeList([operation], GoJson.Compact));

        var run = await CliRun.RunAsync(
            ["kv", .. command.Split(' '), argument],
            [new("PUT /v1/txn", HttpStatusCode.OK, Found(key)), new("PUT /v1/txn", HttpStatusCode.OK, Tree, sent)]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(0, run.Exit);
    }

    /// <summary>Bug: the commands reported a success, while every reader still got the old value of <c>a/b</c>.</summary>
    [Theory]
    [InlineData("delete", "", "use that spelling")]
    [InlineData("delete -recurse", "?recurse=", "use that spelling")]
    [InlineData("put", "", "the clean path")]
    public async Task Misspelling_of_an_existing_key_is_an_error(string command, string query, string printed)
    {
        var run = await CliRun.RunAsync(
            ["kv", .. command.Split(' '), "a//b"],
            [
                new("PUT /v1/txn", HttpStatusCode.Conflict, """{"Errors":[{"What":"key doesn't exist"}]}"""),
                new("GET /v1/kv/a//b" + query, HttpStatusCode.OK, """[{"Key":"a/b","Value":"eA=="}]"""),
                new("PUT /v1/kv/a//b", HttpStatusCode.BadRequest, "Use the clean path"),
            ]
        );

        Assert.Equal(1, run.Exit);
        Assert.Contains(printed, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a/")]
    [InlineData("a/..b")]
    [InlineData(".a/b.")]
    public async Task Other_keys_are_sent_in_the_path(string key)
    {
        var run = await CliRun.RunAsync(
            ["kv", "delete", key],
            [new("DELETE /v1/kv/" + key, HttpStatusCode.OK, "true")]
        );

        Assert.Empty(run.Agent.Surprises);
    }

    [Theory]
    [InlineData("-keys", "a//b/\n")]
    [InlineData("-keys -recurse", "a//b/1\na//b/2\n")]
    [InlineData("-recurse", "a//b/1:x\na//b/2:y\n")]
    public async Task Prefix_is_listed_like_any_other(string flags, string expected)
    {
        var run = await CliRun.RunAsync(
            ["kv", "get", .. flags.Split(' '), "a//"],
            [new("PUT /v1/txn", HttpStatusCode.OK, Tree)]
        );

        Assert.Equal(expected, run.Output);
    }

    [Fact]
    public async Task Read_of_a_missing_key_still_finds_the_clean_key()
    {
        var run = await CliRun.RunAsync(
            ["kv", "get", "a//b"],
            [
                new("PUT /v1/txn", HttpStatusCode.Conflict, """{"Errors":[{"What":"key doesn't exist"}]}"""),
                new("GET /v1/kv/a//b", HttpStatusCode.OK, """[{"Key":"a/b","Value":"eA=="}]"""),
            ]
        );

        Assert.Equal((0, "x\n"), (run.Exit, run.Output));
        Assert.Contains("This is the value of a/b.", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("failed to set key, index is stale", "CAS failed")]
    [InlineData("Permission denied", "Permission denied")]
    public async Task Failed_operation_fails_the_command(string what, string printed)
    {
        var run = await CliRun.RunAsync(
            ["kv", "put", "-cas", "-modify-index=4", "a//b"],
            [
                new("PUT /v1/txn", HttpStatusCode.OK, Found("a//b")),
                new("PUT /v1/txn", HttpStatusCode.Conflict, $$"""{"Errors":[{"What":"{{what}}"}]}"""),
            ]
        );

        Assert.Equal(1, run.Exit);
        Assert.Contains(printed, run.Error, StringComparison.Ordinal);
    }

    private static string Found(string key) => $$$"""{"Results":[{"KV":{"Key":"{{{key}}}"}}]}""";
}
