using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Versions;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Entries;

public sealed class SamenessGroupTests
{
    private const string EastLocalWest = "'Members':[{'Peer':'east'},{'Partition':'default'},{'Peer':'west'}]";
    private const string LocalEastWest = "'IncludeLocal':true,'Members':[{'Peer':'east'},{'Peer':'west'}]";

    [Theory]
    [InlineData(EastLocalWest, "'Failover':{'*':{'SamenessGroup':'g'}}", "db@ db@east db@west")]
    [InlineData(EastLocalWest, "'Failover':{'*':{'SamenessGroup':'g','Service':'old'}}", "db@ old@east old@ old@west")]
    [InlineData(EastLocalWest, "'Redirect':{'SamenessGroup':'g'}", "db@east db@ db@west")]
    [InlineData(EastLocalWest, "'Redirect':{'SamenessGroup':'G','Service':'new'}", "new@east new@ new@west")]
    [InlineData(LocalEastWest, "'Redirect':{'SamenessGroup':'g'}", "db@ db@east db@west")]
    [InlineData(LocalEastWest + ",'DefaultForFailover':true", "'ConnectTimeout':'1s'", "db@")]
    [InlineData(LocalEastWest + ",'DefaultForFailover':true", null, "db@ db@east db@west")]
    [InlineData(LocalEastWest, null, "db@")]
    public void Chain_tries_the_members_in_their_order(string group, string? resolver, string expected)
    {
        var entries = BuildSet([
            Group("g", group),
            .. resolver is null ? [] : new[] { Entry("service-resolver", "db", resolver) },
        ]);

        Assert.True(
            ChainCompiler.TryCompile(
                entries,
                new() { Name = "db", EvaluateInDatacenter = "dc1" },
                "td",
                out var chain,
                out var fault
            ),
            fault
        );

        var node = chain.Nodes![chain.StartNode].Resolver!;
        var targets = (node.Failover?.Targets ?? []).Prepend(node.Target).Select(id => chain.Targets![id]);
        Assert.Equal(expected, string.Join(' ', targets.Select(static it => $"{it.Service}@{it.Peer}")));
        Assert.False(chain.Default && node.Failover is not null);
    }

    [Theory]
    [InlineData("'Members':[]", "sameness groups must have at least one member")]
    [InlineData("'Members':[{}]", "Members[0]: must have exactly one of Partition and Peer")]
    [InlineData("'Members':[{'Partition':'other'}]", "Members[0]: the only Partition is \"default\", this cluster")]
    [InlineData("'Members':[{'Peer':'a'},{'Peer':'a'}]", "Members[1]: is listed more than once")]
    [InlineData("'Members':[{'Peer':'A'},{'Peer':'a'}]", "Members[1]: is listed more than once")]
    public void Invalid_sameness_group_is_rejected(string fields, string fault) =>
        Assert.Equal(fault, Group("g", fields).As<SamenessGroup>().Fault());

    [Theory]
    [InlineData(
        "h",
        "'Members':[{'Peer':'west'}]",
        "members can only belong to a single sameness group, but cluster peer \"west\" is shared between groups \"g\" and \"h\""
    )]
    [InlineData(
        "h",
        "'Members':[{'Peer':'north'}],'DefaultForFailover':true",
        "only one sameness group can be the default for failover, but groups \"g\" and \"h\" are"
    )]
    [InlineData("h", "'Members':[{'Peer':'north'}],'IncludeLocal':true", null)]
    [InlineData("G", "'Members':[{'Peer':'west'}],'DefaultForFailover':true", null)]
    public void Sameness_group_is_validated_against_existing_groups(string name, string fields, string? fault) =>
        Assert.Equal(
            fault,
            EntryChecks.ValidateWrite(
                BuildSet(Group("g", LocalEastWest + ",'DefaultForFailover':true")),
                Group(name, fields)
            )
        );

    [Theory]
    [InlineData(
        "service-resolver",
        "db",
        "'Failover':{'*':{'SamenessGroup':'g'}}",
        "sameness group missing for service \"db\""
    )]
    [InlineData(
        "service-intentions",
        "db",
        "'Sources':[{'Name':'a','SamenessGroup':'g','Action':'deny'}]",
        "sameness group \"g\" does not exist"
    )]
    [InlineData(
        "exported-services",
        "default",
        "'Services':[{'Name':'db','Consumers':[{'SamenessGroup':'g'}]}]",
        "sameness group \"g\" does not exist"
    )]
    public void Referenced_sameness_group_must_exist(string kind, string name, string fields, string fault)
    {
        var (group, entry) = (Group("g", LocalEastWest), Entry(kind, name, fields));

        Assert.Equal(fault, EntryChecks.ValidateWrite(BuildSet(), entry));
        Assert.Null(EntryChecks.ValidateWrite(BuildSet(group), entry));
        Assert.Equal(
            $"cannot delete sameness group \"g\": {kind} \"{name}\" refers to it",
            EntryChecks.ValidateDeletion(BuildSet(group, entry), group)
        );
        Assert.Null(EntryChecks.ValidateDeletion(BuildSet(group), group));
        Assert.Equal("SamenessGroup", FeatureSearch.In(entry)?.MissingIn(FeatureLevel.Consul116));
        Assert.Equal("the kind sameness-group", FeatureSearch.In(group)?.MissingIn(FeatureLevel.Consul116));
    }

    [Fact]
    public void Export_to_a_sameness_group_exports_to_each_of_its_peers()
    {
        var exports = Entry(
            "exported-services",
            "default",
            "'Services':[{'Name':'db','Consumers':[{'Peer':'west'},{'SamenessGroup':'g'}]}]"
        );

        var consumers = BuildSet(Group("g", EastLocalWest), exports).Exports.Services![0].Consumers!;

        Assert.Equal(["west", "east"], consumers.Select(static it => it.Peer));
    }

    [Fact]
    public void Intention_for_a_member_wins_over_its_group_and_a_denying_group_wins_over_an_allowing_group()
    {
        var groups = BuildSet(
            Group("g", LocalEastWest),
            Group("h", "'IncludeLocal':true,'Members':[{'Peer':'north'}]")
        );
        var entry = Entry(
                "service-intentions",
                "db",
                "'Sources':[{'Name':'web','SamenessGroup':'g','Action':'allow'},{'Name':'web','Peer':'west','Action':'deny'},{'Name':'web','SamenessGroup':'h','Action':'deny'}]"
            )
            .As<ServiceIntentions>();

        var deciding = IntentionSet.ForMembers(
            IntentionSet.Ordered(entry.Sources!.Select(it => IntentionSet.ToIntention(entry, it))),
            groups.FindGroup
        );

        Assert.Equal(
            [" deny", "east allow", "north deny", "west deny"],
            deciding.Select(static it => $"{it.SourcePeer} {it.Action}")
        );
    }

    private static ConfigEntry Group(string name, string fields) => Entry("sameness-group", name, fields);
}
