using Praetor.Http.Tests.Reference;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Requests;

public sealed class ErrorCodeTests
{
    [Theory]
    [InlineData("/v1/kv/a", 500, "interrupted")]
    [InlineData("/v1/agent/services?filter=(", 500, "invalid")]
    [InlineData("/v1/kv/a?wait=soon", 400, "invalid")]
    [InlineData("/v1/acl/tokens", 401, "acl-disabled")]
    [InlineData("/v1/none", 404, "not-found")]
    [InlineData("/v1/agent/services", 200, null)]
    public async Task Error_response_has_its_code_in_a_header(string path, int status, string? code)
    {
        await using var agent = await ScriptedAgent.StartAsync("", _ => new RpcError(RpcErrorCode.Interrupted, "EOF"));

        using var response = await agent.Client.GetAsync(path);

        response.Headers.TryGetValues("X-Praetor-Error", out var values);
        Assert.Equal((status, code), ((int)response.StatusCode, values?.Single()));
    }

    [Fact]
    public void Reference_lists_every_code_and_whether_the_write_may_have_been_applied()
    {
        var documented =
            from line in File.ReadLines(RepositoryFiles.GetPath("docs/reference/errors.md"))
            where line.StartsWith("| `", StringComparison.Ordinal)
            let cells = line.Split('|', StringSplitOptions.TrimEntries)
            select (cells[1], cells[4]);

        Assert.Equal(
            Enum.GetValues<RpcErrorCode>().Select(code => ($"`{code.Name}`", code.MayHaveBeenApplied ? "Maybe" : "No")),
            documented
        );
    }
}
