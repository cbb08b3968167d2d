using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Encoded;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Entries;

/// <summary>
/// What the recorded log of Consul (<c>RecordedStepsTests</c>, in the tests of the server) does not show.
/// </summary>
public sealed class EntryChecksTests
{
    [Fact]
    public void Change_is_checked_against_directly_dependent_chains_only()
    {
        var router = Entry("service-router", "front", "'Routes':[{'Destination':{'Service':'mid'}}]");
        var splitter = Entry("service-splitter", "mid", "'Splits':[{'Weight':100,'Service':'back'}]");
        var entries = BuildSet(AllHttp, router, splitter);

        // The chain of mid agrees with itself. That of front does not, and is not compiled.
        Assert.Null(EntryChecks.ValidateWrite(entries, Entry("service-defaults", "back", "'Protocol':'grpc'")));
        Assert.Equal(
            "discovery chain \"mid\" uses a protocol \"tcp\" that does not permit advanced routing or splitting behavior",
            EntryChecks.ValidateWrite(entries, Entry("service-defaults", "back", "'Protocol':'tcp'"))
        );
        Assert.NotNull(EntryChecks.ValidateDeletion(entries, AllHttp));
    }

    /// <summary>Bug: Praetor found a cycle, and dropped config entries that a Consul leader had acknowledged.</summary>
    [Fact]
    public void Splitter_whose_targets_differ_only_in_case_does_not_block_other_config_entries()
    {
        var intentions = Entry("service-intentions", "web", "'Sources':[{'Name':'db','Action':'allow'}]");
        var splitter = Entry(
            "service-splitter",
            "Web",
            "'Splits':[{'Weight':50,'Service':'Web'},{'Weight':50,'Service':'web'}]"
        );

        Assert.Null(EntryChecks.ValidateWrite(BuildSet(AllHttp, intentions), splitter));
        Assert.Null(
            EntryChecks.ValidateWrite(
                BuildSet(AllHttp, intentions, splitter),
                Entry("service-defaults", "other", "'Meta':{}")
            )
        );
    }

    [Fact]
    public void Stored_entry_that_cannot_be_decoded_rejects_writes_and_can_be_deleted()
    {
        var broken = new ConfigEntry("service-router", EncodedRecord.Empty.With("Name"u8, "a").With("Routes"u8, 7));
        Assert.StartsWith(
            "failed to decode",
            EntryChecks.ValidateWrite(BuildSet(broken), AllHttp),
            StringComparison.Ordinal
        );
        Assert.Null(EntryChecks.ValidateDeletion(BuildSet(broken), broken));
    }

    [Fact]
    public void Permissive_entry_may_stay_permissive_without_the_mesh_entry()
    {
        var permissive = Entry("service-defaults", "old", "'MutualTLSMode':'permissive'");
        Assert.NotNull(EntryChecks.ValidateWrite(BuildSet(), permissive));
        Assert.Null(EntryChecks.ValidateWrite(BuildSet(permissive), permissive));
    }

    [Fact]
    public void Service_behind_a_TCP_listener_may_become_HTTP_but_get_no_router()
    {
        var gateway = ConfigEntry.Create(
            ConfigEntryKinds.IngressGateway,
            new IngressGateway
            {
                Name = "in",
                Listeners = [new() { Protocol = "tcp", Services = [new() { Name = "web" }] }],
            }
        );
        const string Mismatch =
            "service \"web\" has protocol \"http\", which does not match defined listener protocol \"tcp\"";

        Assert.Null(EntryChecks.ValidateWrite(BuildSet(gateway), AllHttp));
        Assert.Equal(Mismatch, EntryChecks.ValidateWrite(BuildSet(gateway, AllHttp), Entry("service-router", "web")));
        Assert.Equal(Mismatch, EntryChecks.ValidateWrite(BuildSet(AllHttp), gateway));
    }

    [Theory]
    [InlineData("'Redirect':{'Datacenter':'dc1'}", "contains cross-datacenter resolver redirect")]
    [InlineData("'Redirect':{'Service':'db','Peer':'q'}", "contains cross-peer resolver redirect")]
    [InlineData("'Failover':{'*':{'Targets':[{'Datacenter':'dc2'}]}}", "contains cross-datacenter failover")]
    [InlineData(
        "'Redirect':{'Service':'db2'}",
        "uses protocol=\"tcp\" and cannot introduce new discovery chain targets like \"db2.default.default.dc1\""
    )]
    [InlineData("'Failover':{'*':{'Targets':[{'Service':'db2'},{'Peer':'q'}]}}", null)]
    [InlineData("'Subsets':{'a':{}},'DefaultSubset':'a'", null)]
    public void Exported_service_stays_in_its_datacenter(string resolver, string? fault) =>
        Assert.All(
            ["db", "*"],
            (string exported) =>
                Assert.Equal(
                    fault is null ? null : $"peer exported service \"db\" {fault}",
                    EntryChecks.ValidateWrite(
                        BuildSet(
                            Entry(
                                "exported-services",
                                "default",
                                $"'Services':[{{'Name':'{exported}','Consumers':[{{'Peer':'p'}}]}}]"
                            )
                        ),
                        Entry("service-resolver", "db", resolver)
                    )
                )
        );
}
