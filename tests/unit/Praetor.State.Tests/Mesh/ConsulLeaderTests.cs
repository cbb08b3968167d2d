using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>
/// The state machine decides each config entry in the log as Consul 1.16.4 does, even where Consul's decision is a
/// mistake. Otherwise the servers of a mixed cluster would have different states.
/// </summary>
public sealed class ConsulLeaderTests
{
    private const string Http = "'Config':{'protocol':'http'}";
    private const string HttpAndMore = "'Config':{'protocol':'http','bind_port':1}";

    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Proxy_defaults_with_an_empty_protocol_field_are_checked_as_TCP_against_a_router()
    {
        Write("proxy-defaults", "global", Http);
        Write("service-router", "api", "'Routes':[]");

        var outcome = Apply(Entry("proxy-defaults", "global", HttpAndMore));

        Assert.Contains("uses a protocol \"tcp\"", outcome.Rejection, StringComparison.Ordinal);
    }

    [Fact]
    public void Proxy_defaults_with_an_empty_protocol_field_are_checked_as_TCP_and_stored_as_HTTP()
    {
        Write("service-defaults", "db", "'Protocol':'tcp'");
        Write("service-resolver", "db", "'Failover':{'*':{'Service':'spare'}}");

        Write("proxy-defaults", "global", Http);

        Assert.Equal("http", ResolveProtocol("spare"));
    }

    /// <summary>
    /// A Praetor leader fills in the field, and a Consul leader from before that field does not log it.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Proxy_defaults_from_other_leaders_are_checked_with_their_real_protocol(bool isPraetor)
    {
        Write("proxy-defaults", "global", Http);
        Write("service-router", "api", "'Routes':[]");
        var entry = Entry("proxy-defaults", "global", HttpAndMore);

        var logged = isPraetor
            ? ConfigEntry.Create(entry.Kind, entry.As<ProxyDefaults>().Normalize())
            : WithoutProtocolField(entry);

        Assert.Null(Apply(logged).Rejection);
    }

    [Theory]
    [InlineData("'Protocol':'http'", "http")]
    [InlineData("'PROTOCOL':'grpc','protocol':'http'", "http")]
    [InlineData("'protocols':'http'", "")]
    public void Protocol_key_of_proxy_defaults_may_be_written_in_any_case(string config, string protocol)
    {
        var entry = Entry("proxy-defaults", "global", $"'Config':{{{config}}}");

        Assert.Null(Apply(entry).Rejection);

        Assert.Equal(protocol, _state.Now.EntrySet(null).Value.Proxies.Protocol);
        Assert.Equal(protocol, entry.As<ProxyDefaults>().Normalize().Protocol);
    }

    [Fact]
    public void Restoring_an_older_snapshot_fills_in_the_protocol_field()
    {
        var entry = WithoutProtocolField(Entry("proxy-defaults", "global", "'Config':{'Protocol':'http'}"));
        var records = _state.Now.EncodeRecords(1).SelectMany(static it => it.ToArray());
        var restore = _state.Store.BeginRestore();

        restore.Read([.. records, (byte)MessageType.ConfigEntry, .. WireRecords.Encode(new ConfigEntryRequest(entry))]);
        restore.Commit();

        Assert.Equal("http", ResolveProtocol("web"));
    }

    [Theory]
    [InlineData("Web", true)]
    [InlineData("web", false)]
    public void Checks_see_a_proposed_entry_only_under_its_exact_name(string router, bool isAccepted)
    {
        Write("service-defaults", "web", "'Protocol':'http'");
        Write("service-defaults", "db", "'Protocol':'tcp'");
        Write("service-router", router, "'Routes':[]");

        var outcome = Apply(Entry("service-splitter", "web", "'Splits':[{'Weight':100,'Service':'db'}]"));

        Assert.Equal(isAccepted, outcome.IsDone);
    }

    [Theory]
    [InlineData("DB", true)]
    [InlineData("db", false)]
    public void Checks_see_a_deletion_only_under_its_exact_name(string deleted, bool isAccepted)
    {
        Write("service-defaults", "web", "'Protocol':'http'");
        Write("service-defaults", "db", "'Protocol':'http'");
        Write("service-router", "web", "'Routes':[{'Destination':{'Service':'db'}}]");

        var outcome = _state.Apply(it => it.DeleteConfigEntry("service-defaults", deleted));

        Assert.Equal(isAccepted, outcome.IsDone);
    }

    [Theory]
    [InlineData("", "v2", true)]
    [InlineData("v2", "", false)]
    public void Route_to_a_missing_subset_at_a_peer_reuses_the_node_of_an_earlier_route(
        string first,
        string second,
        bool isAccepted
    )
    {
        Write("service-defaults", "api", "'Protocol':'http'");
        Write("service-resolver", "api", "'Redirect':{'Service':'api','Peer':'east'}");
        var routes = string.Join(',', RouteTo(first), RouteTo(second));

        var outcome = Apply(Entry("service-router", "api", $"'Routes':[{routes}]"));

        Assert.Equal(isAccepted, outcome.IsDone);

        static string RouteTo(string subset) => $"{{'Destination':{{'Service':'api','ServiceSubset':'{subset}'}}}}";
    }

    /// <summary>A config entry as the leader of Consul 1.16 logs it. The fields are JSON with single quotes.</summary>
    private static ConfigEntry Entry(string kind, string name, string fields)
    {
        var json = Encoding.UTF8.GetBytes($"{{'Name':'{name}',{fields}}}".Replace('\'', '"'));
        var writable = ConfigEntryKinds.FindWritable(kind);
        Assert.NotNull(writable);
        Assert.True(
            ConfigEntryText.TryRead(writable, (ObjectNode)JsonTree.ReadFirst(json), out var entry, out var fault),
            fault
        );
        return entry;
    }

    private static ConfigEntry WithoutProtocolField(ConfigEntry entry) =>
        entry with
        {
            Content = EncodedRecord
                .Empty.With("Name"u8, entry.Name)
                .WithEncoded("Config"u8, entry.Content.Field("Config"u8)),
        };

    private void Write(string kind, string name, string fields) =>
        Assert.Null(Apply(Entry(kind, name, fields)).Rejection);

    private WriteOutcome Apply(ConfigEntry entry) => _state.Apply(it => it.SetConfigEntry(entry));

    private string ResolveProtocol(string service) => Protocols.Resolve(_state.Now.EntrySet(null).Value, service);
}
