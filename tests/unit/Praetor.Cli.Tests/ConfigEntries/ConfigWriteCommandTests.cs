using System.Net;
using System.Text;
using Praetor.Cli.ConfigEntries;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.ConfigEntries;

public sealed class ConfigWriteCommandTests
{
    [Fact]
    public async Task Weight_that_is_too_large_for_its_type_is_an_error() =>
        Assert.Equal(1, (await WriteAsync("Kind = 'service-splitter' Name = 'a' Splits = [{ Weight = 1e39 }]")).Exit);

    [Theory]
    [InlineData("Kind = 'service-defaults' Name = 'a' Namespace = '' partition = ''", 0)]
    [InlineData("Kind = 'terminating-gateway' Name = 'a' Services = [{ Name = 'b', Namespace = '' }]", 0)]
    [InlineData("{'Kind':'service-intentions','Name':'a','Sources':[{'Name':'b','Partition':null}]}", 0)]
    [InlineData("Kind = 'service-defaults' Name = 'a' Namespace = 'team'", 1)]
    public async Task Namespace_and_partition_are_accepted_if_they_are_empty(string entry, int exit) =>
        Assert.Equal(exit, (await WriteAsync(entry)).Exit);

    [Fact]
    public void Empty_namespace_in_a_free_form_map_is_kept()
    {
        var (entry, _) = ConfigEntryFile.Parse(
            """Kind = "proxy-defaults" Config { namespace = "" } Meta { partition = "" }"""
        );

        var json = Encoding.UTF8.GetString(entry?.Json ?? []);
        Assert.Contains("""{"namespace":""}""", json, StringComparison.Ordinal);
        Assert.Contains("""{"partition":""}""", json, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Kind = 'mesh' AllowEnablingPermissiveMutualTLS = true", true)]
    [InlineData("Kind = 'mesh'", false)]
    [InlineData("Kind = 'proxy-defaults' Name = 'global' MutualTLSMode = 'permissive'", true)]
    [InlineData("Kind = 'service-defaults' Name = 'a' MutualTLSMode = 'permissive'", true)]
    [InlineData("Kind = 'service-defaults' Name = 'a' MutualTLSMode = 'strict'", false)]
    public async Task Entry_that_allows_traffic_without_mTLS_causes_a_warning(string entry, bool warns)
    {
        var run = await WriteAsync(entry);

        Assert.Equal((0, warns), (run.Exit, run.Error.Contains("permissive mTLS", StringComparison.Ordinal)));
    }

    private static Task<CliRun> WriteAsync(string entry) =>
        CliRun.RunAsync(
            ["config", "write", "-"],
            [new("PUT /v1/config", HttpStatusCode.OK, "true")],
            input: entry.Replace('\'', '"')
        );
}
