using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class GossipKeyPrecedenceTests
{
    private const string Initial = "cg8StVXbQJ0gPvMd9o7yrg==";
    private const string Rotated = "AAAAAAAAAAAAAAAAAAAAAA==";

    /// <summary>Bug: the file from <c>init</c> was read last, so its key overrode the rotated key.</summary>
    [Theory]
    [InlineData("{}", Initial)]
    [InlineData($$"""{"encrypt": "{{Rotated}}"}""", Rotated)]
    public void Initial_gossip_key_applies_only_if_encrypt_is_not_set(string own, string key)
    {
        var outcome = new ScriptedMachine()
            .With("a.json", own)
            .With("b.hcl", $$"""machines { initial_gossip_key = "{{Initial}}" }""")
            .Load("-dev", "-config-file=a.json", "-config-file=b.hcl");

        Assert.Equal(key, outcome.Config?.Encryption.Key);
    }
}
