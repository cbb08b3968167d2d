using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Versions;
using Praetor.Server.ConfigEntries;
using Xunit;
using static Praetor.Server.Tests.Running.MeshCalls;

namespace Praetor.Server.Tests.ConfigEntries;

/// <summary>Bug: one newer feature kept all deny intentions of a service out of an older secondary datacenter.</summary>
public sealed class OlderIntentionsTests
{
    private static readonly ConfigEntry[] Primary =
    [
        Entry(ConfigEntryKinds.SamenessGroup, "g", "'Members':[{'Peer':'east'},{'Peer':'west'}]"),
        Entry(
            ConfigEntryKinds.ServiceIntentions,
            "db",
            """
            'Sources':[
            {'Name':'old','Permissions':[{'Action':'allow','HTTP':{'PathPrefix':'/'}}]},
            {'Name':'new','Permissions':[{'Action':'deny','HTTP':{'Header':[{'Name':'a','Contains':'b'}]}}]},
            {'Name':'web','SamenessGroup':'g','Action':'deny'},
            {'Name':'web','Peer':'east','Action':'allow'}]
            """
        ),
    ];

    [Theory]
    [InlineData("1.16", "deny")]
    [InlineData("1.22", "")]
    public void Groups_are_expanded_and_a_source_with_newer_permissions_is_denied(string release, string action)
    {
        var level = FeatureLevel.FromVersion(ClusterVersions.Consul, release);

        var (entries, loss) = OlderIntentions.Adapt(Primary, level, static _ => false);

        Assert.Equal(
            [("old", "", ""), ("new", "", action), ("web", "east", "allow"), ("web", "west", "deny")],
            entries[1].As<ServiceIntentions>().Sources?.Select(static it => (it.Name, it.Peer, it.Action))
        );
        Assert.False(FeatureSearch.In(entries[1])?.Level > level);
        Assert.StartsWith("service-intentions \"db\" uses", loss?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Nothing_is_rewritten_at_version_1() =>
        Assert.Equal((Primary, null), OlderIntentions.Adapt(Primary, FeatureLevel.V1, static _ => false));

    [Fact]
    public void Config_entry_that_a_Consul_leader_has_already_stored_is_not_rewritten()
    {
        var (entries, loss) = OlderIntentions.Adapt(Primary, FeatureLevel.Consul116, static _ => true);

        Assert.Equal(Primary, entries);
        Assert.Null(loss);
    }
}
