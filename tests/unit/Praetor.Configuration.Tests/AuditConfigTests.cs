using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class AuditConfigTests
{
    [Theory]
    [InlineData(
        "a.hcl",
        "audit { enabled = true sink 'My sink' { type = 'file' path = 'a' rotate_duration = '24h' } sink 'b' { path = 'b' rotate_bytes = 5 } filter 'f' { operations = ['GET'] } }"
    )]
    [InlineData(
        "a.json",
        "{'audit': {'enabled': true, 'sink': {'My sink': {'path': 'a', 'rotate_duration': '24h'}, 'b': {'path': 'b', 'rotate_bytes': 5}}, 'filter': {'f': {'operations': ['GET']}}}}"
    )]
    public void Sinks_and_filters_are_named_blocks(string file, string text)
    {
        var outcome = Load(file, text);

        Assert.Equal("", outcome.ErrorText);
        Assert.Equal(
            [("My sink", "24h0m0s", 0L), ("b", "0s", 5L)],
            outcome.Config?.Audit.Sinks.Select(sink => (sink.Name, sink.RotateDuration.ToString(), sink.RotateBytes))
        );
        Assert.Equal(["GET"], outcome.Config?.Audit.Filters[0].Operations);
    }

    [Theory]
    [InlineData("sink 'a' { }", "audit.sink 'a': path is missing")]
    [InlineData("sink 'a' { path = 'a' mode = '9' }", "audit.sink 'a': mode must be octal")]
    [InlineData("sink 'a' { path = 'a' delivery_guarantee = 'enforced' }", "delivery_guarantee must be")]
    [InlineData("sink { path = 'a' }", "expected a block with a name")]
    [InlineData("filter 'f' { endpoint = ['/v1/kv/*'] }", "audit.filter 'f': invalid config key endpoint")]
    [InlineData("sink 'a' { path = 'a' rotate_duration = 86400 }", "rotate_duration must be at least a second")]
    [InlineData("sink 'a' { path = 'a' rotate_duration = 24 }", "rotate_duration must be at least a second")]
    [InlineData("sink 'a' { path = 'p' } sink 'b' { path = 'p' }", "more than one sink has the path 'p'")]
    [InlineData("filter 'f' { }", "would exclude every event")]
    [InlineData("filter 'f' { endpoints = ['/v1/*/k'] }", "only at their end")]
    [InlineData("filter 'f' { operations = ['put'] }", "in upper case")]
    public void Audit_block_with_an_ineffective_setting_is_rejected(string block, string expected) =>
        Assert.Contains(
            expected.Replace('\'', '"'),
            Load("a.hcl", $"audit {{ enabled = true {block} }}").ErrorText,
            StringComparison.Ordinal
        );

    private static ConfigOutcome Load(string file, string text) =>
        new ScriptedMachine().With(file, text.Replace('\'', '"')).Load("-config-file", file, "-data-dir", "/d");
}
