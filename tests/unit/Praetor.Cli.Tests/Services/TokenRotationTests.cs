using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.Model.Acl;
using Xunit;

namespace Praetor.Cli.Tests.Services;

/// <summary>An instance has at most two tokens, and <c>services token</c> prints the newer one.</summary>
public sealed class TokenRotationTests
{
    private static readonly string[] Accessors =
    [
        InstanceAccessors.DeriveFirst("service", "dc1", "c1", "web"),
        InstanceAccessors.DeriveSecond("service", "dc1", "c1", "web"),
    ];

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    [InlineData(0, 2)]
    public async Task Newer_token_is_printed(int firstIndex, int secondIndex) =>
        Assert.Equal($"{FormatSecret(2)}\n", (await RunAsync([firstIndex, secondIndex])).Output);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1)]
    public async Task Rotation_creates_a_token_if_an_accessor_ID_is_free(int firstIndex, int secondIndex)
    {
        var run = await RunAsync([firstIndex, secondIndex], "-rotate");

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Empty(run.Agent.Missing);
        Assert.DoesNotContain(FormatSecret(1), run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Third_token_is_rejected_and_the_error_names_the_older_token()
    {
        var run = await RunAsync([2, 1], "-rotate");

        Assert.Equal(1, run.Exit);
        Assert.Matches($"two ACL tokens.*-accessor-id {Accessors[1]}", run.Error);
    }

    private static string FormatSecret(int index) => $"00000000-0000-4000-8000-00000000000{index}";

    /// <param name="indexes">The Raft index of the token with each accessor ID, or 0 if there is none.</param>
    private static Task<CliRun> RunAsync(int[] indexes, params string[] flags) =>
        CliRun.RunAsync(
            ["services", "token", "web", "-node", "c1", .. flags],
            [
                new("POST /v1/internal/acl/authorize", HttpStatusCode.OK, """[{"Allow": true}]"""),
                new("GET /v1/agent/self", HttpStatusCode.OK, """{"Config": {"Datacenter": "dc1"}}"""),
                .. Accessors.Zip(indexes, Respond),
                new("PUT /v1/acl/token", HttpStatusCode.OK, "{}"),
            ]
        );

    private static Exchange Respond(string accessor, int index) =>
        index == 0
            ? new($"GET /v1/acl/token/{accessor}", HttpStatusCode.Forbidden, "ACL not found")
            : new(
                $"GET /v1/acl/token/{accessor}",
                HttpStatusCode.OK,
                $$"""{"AccessorID": "{{accessor}}", "SecretID": "{{FormatSecret(index)}}", "CreateIndex": {{index}}, "ServiceIdentities": [{"ServiceName": "web"}]}"""
            );
}
