using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Mesh.Tests.Intentions;

public sealed class IntentionSetTests
{
    [Fact]
    public void Intention_with_an_ID_has_the_hash_that_Consul_gave_it()
    {
        var source = new IntentionSource
        {
            Name = "old",
            Action = "allow",
            LegacyID = "16904cb5-4641-b598-f2e8-87dc77877054",
        };
        Assert.Equal(
            Convert.FromHexString("defb44580d860ec5a01d59ce3a9b3a60b83f593b323903b277dcc65bb5a90a97"),
            IntentionSet.ToIntention(new ServiceIntentions { Name = "redis" }, source.Normalize("redis")).Hash
        );
    }

    [Fact]
    public void Intention_for_a_peer_or_with_different_case_does_not_match()
    {
        Intention[] intentions =
        [
            new()
            {
                SourceName = "web",
                SourcePeer = "east",
                DestinationName = "db",
            },
            new()
            {
                SourceName = "*",
                SourcePeer = "east",
                DestinationName = "db",
            },
            new() { SourceName = "Web", DestinationName = "db" },
            new() { SourceName = "web", DestinationName = "DB" },
        ];
        Assert.Null(IntentionSet.Deciding(intentions, "web", "db"));
    }

    [Fact]
    public void Conversion_prefers_the_default_namespace_and_lower_case_and_drops_other_namespaces()
    {
        Intention[] table =
        [
            new()
            {
                ID = "other case",
                SourceName = "job",
                DestinationName = "DB",
            },
            new()
            {
                ID = "all namespaces",
                SourceNS = "*",
                SourceName = "*",
                DestinationName = "db",
            },
            new()
            {
                ID = "default",
                SourceNS = "default",
                SourceName = "*",
                DestinationName = "db",
            },
            new()
            {
                ID = "foreign",
                SourceNS = "team",
                SourceName = "api",
                DestinationName = "db",
            },
            new()
            {
                ID = "named",
                SourceName = "web",
                DestinationName = "db",
            },
        ];
        var entry = Assert.Single(LegacyIntentions.ToEntries(table));
        Assert.Equal(["named", "default"], entry.Sources?.Select(static it => it.LegacyID));
    }
}
