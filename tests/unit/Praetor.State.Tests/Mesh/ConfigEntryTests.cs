using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>
/// What Consul's servers do to a configuration entry when they apply it, beyond what the recorded log shows.
/// </summary>
public sealed class ConfigEntryTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Entry_without_a_name_is_rejected() =>
        Assert.Equal(
            "serviceName is required",
            Set(ConfigEntryKinds.TerminatingGateway, EncodedRecord.Empty).Rejection
        );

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
    public void Intention_upsert_by_name_is_rejected_if_another_source_has_LegacyMeta()
    {
        _state.Apply(it =>
            it.CreateIntention(
                "db",
                new(
                    new()
                    {
                        Name = "a",
                        Action = "deny",
                        LegacyID = "1",
                        LegacyMeta = new Dictionary<string, string> { ["k"] = "v" },
                    }
                )
            )
        );
        Assert.Equal(
            "Sources[0].LegacyMeta must be omitted",
            _state.Apply(it => it.UpsertIntention("db", new(new() { Name = "b", Action = "deny" }))).Rejection
        );
    }

    [Fact]
    public void Deleting_an_intention_by_name_clears_the_legacy_IDs_of_the_other_sources()
    {
        _state.Apply(it =>
            it.CreateIntention(
                "db",
                new(
                    new()
                    {
                        Name = "a",
                        Action = "deny",
                        LegacyID = "1",
                    }
                )
            )
        );
        _state.Apply(it =>
            it.CreateIntention(
                "db",
                new(
                    new()
                    {
                        Name = "b",
                        Action = "deny",
                        LegacyID = "2",
                    }
                )
            )
        );
        _state.Apply(it => it.DeleteIntention("db", "a"));
        Assert.Equal(
            "",
            Assert.Single(Stored(ConfigEntryKinds.ServiceIntentions, "db").Records("Sources"u8)).Text("LegacyID"u8)
        );
    }

    [Fact]
    public void Changing_one_intention_keeps_the_unknown_fields_of_the_entry_and_of_all_sources()
    {
        Set(
            ConfigEntryKinds.ServiceIntentions,
            Named("db").With("Later"u8, 1).With("Sources"u8, [Named("*").With("Action"u8, "deny").With("Later"u8, 2)])
        );
        var source = WireRecords.Decode<StoredRecord<IntentionSource>>(
            Named("a").With("Action"u8, "deny").With("Later"u8, 3).Encoded
        );
        _state.Apply(it => it.UpsertIntention("db", source));

        var stored = Stored(ConfigEntryKinds.ServiceIntentions, "db");
        Assert.Equal(1UL, stored.Number("Later"u8));
        Assert.Equal([3UL, 2UL], stored.Records("Sources"u8).Select(static it => it.Number("Later"u8)));
    }

    [Fact]
    public void Gateway_whose_services_differ_in_an_unknown_field_changes_its_links()
    {
        Set(ConfigEntryKinds.TerminatingGateway, Named("out").With("Services"u8, [Named("a")]));
        Set(ConfigEntryKinds.TerminatingGateway, Named("out").With("Services"u8, [Named("a").With("Later"u8, 1)]));
        Assert.Equal(2UL, _state.Now.GatewayServicesIndex(null));
    }

    private static EncodedRecord Named(string name) => EncodedRecord.Empty.With("Name"u8, name);

    private WriteOutcome Set(string kind, EncodedRecord content) =>
        _state.Apply(it => it.SetConfigEntry(new ConfigEntry(kind, content)));

    private EncodedRecord Stored(string kind, string name) =>
        Assert.IsType<ConfigEntry>(_state.Now.ConfigEntry(null, kind, name).Value).Content;
}
