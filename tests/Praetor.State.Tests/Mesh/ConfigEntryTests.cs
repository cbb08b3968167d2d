using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>What Consul's servers do to a configuration entry when they apply it, beyond what the recorded log shows.</summary>
public sealed class ConfigEntryTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Entry_without_a_name_is_refused() =>
        Assert.Equal("serviceName is required", Set(ConfigEntryKinds.TerminatingGateway, EncodedRecord.Empty).Refusal);

    [Fact]
    public void New_entry_that_was_replicated_has_no_status()
    {
        Set(
            ConfigEntryKinds.ApiGateway,
            Named("front").WithEncoded("Status"u8, EncodedRecord.Empty.With("Conditions"u8, [Named("x")]).Encoded)
        );
        Assert.False(Stored(ConfigEntryKinds.ApiGateway, "front").Record("Status"u8)?.Has("Conditions"u8));
    }

    [Fact]
    public void Gateway_that_is_written_with_the_same_services_keeps_its_links()
    {
        var gateway = Named("out").With("Services"u8, [Named("a")]);
        Set(ConfigEntryKinds.TerminatingGateway, gateway);
        Set(ConfigEntryKinds.TerminatingGateway, gateway.WithEncoded("Meta"u8, Named("x").Encoded));
        Assert.Equal(1UL, _state.Now.GatewayServicesIndex(null));
    }

    [Fact]
    public void Newer_interface_of_intentions_does_not_remove_the_metadata_of_the_older()
    {
        _state.Apply(it =>
            it.CreateIntention("db", Named("a").With("LegacyID"u8, "1").WithEncoded("LegacyMeta"u8, Named("x").Encoded))
        );
        Assert.Equal(
            "Sources[0].LegacyMeta must be omitted",
            _state.Apply(it => it.UpsertIntention("db", Named("b"))).Refusal
        );
    }

    [Fact]
    public void Deleting_an_intention_by_name_takes_the_IDs_from_the_others()
    {
        _state.Apply(it => it.CreateIntention("db", Named("a").With("LegacyID"u8, "1")));
        _state.Apply(it => it.CreateIntention("db", Named("b").With("LegacyID"u8, "2")));
        _state.Apply(it => it.DeleteIntention("db", Named("a")));
        Assert.Equal(
            "",
            Assert.Single(Stored(ConfigEntryKinds.ServiceIntentions, "db").Records("Sources"u8)).Text("LegacyID"u8)
        );
    }

    private static EncodedRecord Named(string name) => EncodedRecord.Empty.With("Name"u8, name);

    private WriteOutcome Set(string kind, EncodedRecord content) =>
        _state.Apply(it => it.SetConfigEntry(new ConfigEntry(kind, content)));

    private EncodedRecord Stored(string kind, string name) =>
        Assert.IsType<ConfigEntry>(_state.Now.ConfigEntry(null, kind, name).Value).Content;
}
